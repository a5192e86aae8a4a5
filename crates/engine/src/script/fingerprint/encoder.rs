//! Writes values in the text syntax that fingerprints are defined on, and hashes that text with FNV-1a as it is
//! written.

use bytes::Bytes;
use slotlab_common::primitives::{Host, Millis, NodeId, SlotSet, Time};
use std::fmt::{self, Display, Write};
use std::net::IpAddr;
use std::sync::Arc;

/// A value that is part of a fingerprint.
pub(super) trait Encode {
    fn encode(&self, out: &mut Encoder);
}

/// The hash of the text so far.
pub(super) struct Encoder(u64);

impl Encoder {
    pub(super) fn new() -> Encoder {
        Encoder(0xcbf2_9ce4_8422_2325)
    }
    pub(super) fn finish(self) -> u64 {
        self.0
    }
    pub(super) fn text(&mut self, text: &str) {
        for byte in text.bytes() {
            self.0 = (self.0 ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
        }
    }
    pub(super) fn display(&mut self, value: &dyn Display) {
        write!(self, "{value}").expect("hashing cannot fail");
    }
    /// Writes the values separated by spaces, then a newline.
    pub(super) fn line(&mut self, values: &[&dyn Encode]) {
        for (nth, value) in values.iter().enumerate() {
            self.text(if nth == 0 { "" } else { " " });
            value.encode(self);
        }
        self.text("\n");
    }
    /// Writes `Name(a, b)`.
    pub(super) fn tuple(&mut self, name: &str, values: &[&dyn Encode]) {
        self.text(name);
        self.text("(");
        self.separated(&mut values.iter().copied());
        self.text(")");
    }
    /// Writes `Name { a: 1, b: 2 }`.
    pub(super) fn record(&mut self, name: &str, fields: &[(&str, &dyn Encode)]) {
        self.text(name);
        for (nth, (field, value)) in fields.iter().enumerate() {
            self.text(if nth == 0 { " { " } else { ", " });
            self.text(field);
            self.text(": ");
            value.encode(self);
        }
        self.text(" }");
    }
    fn separated(&mut self, values: &mut dyn Iterator<Item = &dyn Encode>) {
        for (nth, value) in values.enumerate() {
            self.text(if nth == 0 { "" } else { ", " });
            value.encode(self);
        }
    }
}

impl Write for Encoder {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        self.text(text);
        Ok(())
    }
}

/// Implements `Encode` through `Display`, for numbers and for values whose text Redis defines.
macro_rules! encode_as_displayed {
    ($($type:ty),+) => {$(
        impl Encode for $type {
            fn encode(&self, out: &mut Encoder) {
                out.display(self);
            }
        }
    )+};
}
encode_as_displayed!(bool, u16, u32, u64, i64, IpAddr, Host, NodeId);

impl Encode for str {
    fn encode(&self, out: &mut Encoder) {
        out.text("\"");
        for letter in self.chars() {
            match letter {
                '\'' => out.text("'"),
                _ => out.display(&letter.escape_debug()),
            }
        }
        out.text("\"");
    }
}

impl Encode for String {
    fn encode(&self, out: &mut Encoder) {
        self.as_str().encode(out);
    }
}

impl Encode for Bytes {
    fn encode(&self, out: &mut Encoder) {
        out.text("b\"");
        for byte in self.iter() {
            match byte {
                b'\0' => out.text("\\0"),
                b'\'' => out.text("'"),
                _ => out.display(&byte.escape_ascii()),
            }
        }
        out.text("\"");
    }
}

impl<T: Encode> Encode for Option<T> {
    fn encode(&self, out: &mut Encoder) {
        match self {
            Some(value) => out.tuple("Some", &[value]),
            None => out.text("None"),
        }
    }
}

impl<T: Encode> Encode for Vec<T> {
    fn encode(&self, out: &mut Encoder) {
        out.text("[");
        out.separated(&mut self.iter().map(|value| value as &dyn Encode));
        out.text("]");
    }
}

impl<A: Encode, B: Encode> Encode for (A, B) {
    fn encode(&self, out: &mut Encoder) {
        out.tuple("", &[&self.0, &self.1]);
    }
}

impl<T: Encode + ?Sized> Encode for Arc<T> {
    fn encode(&self, out: &mut Encoder) {
        T::encode(self, out);
    }
}

impl<T: Encode> Encode for &T {
    fn encode(&self, out: &mut Encoder) {
        T::encode(self, out);
    }
}

impl Encode for Time {
    fn encode(&self, out: &mut Encoder) {
        out.tuple("Time", &[&self.0]);
    }
}

impl Encode for Millis {
    fn encode(&self, out: &mut Encoder) {
        out.tuple("Millis", &[&self.0]);
    }
}

impl Encode for SlotSet {
    fn encode(&self, out: &mut Encoder) {
        out.display(&format_args!("SlotSet({self})"));
    }
}
