//! The `.xlsx` reader as a program of its own, which the page downloads when a workbook is chosen (`www/workbook.js`).

use slotlab_ui_protocol::{pack, workbook};
use wasm_bindgen::prelude::wasm_bindgen;

/// The serialized result of [`workbook::read_sheets`].
#[wasm_bindgen(js_name = readSheets)]
pub fn read_sheets(bytes: &[u8]) -> Vec<u8> {
    pack(&workbook::read_sheets(bytes))
}

fn main() {}
