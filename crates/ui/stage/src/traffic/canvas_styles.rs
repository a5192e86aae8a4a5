//! Draws canvas paths in the style of a `stage.css` class. Each class's computed style is read once, so a packet looks
//! the same on the canvas as in SVG, in every theme and with forced colours.

use js_sys::Array;
use slotlab_ui_kit::picture::SVG;
use wasm_bindgen::JsValue;
use web_sys::{CanvasRenderingContext2d, Path2d};

/// The class of a group, and of the path in it.
pub(super) type PenClasses = (&'static str, &'static str);

#[derive(Debug)]
struct Pen {
    fill: Option<String>,
    stroke: String,
    width: f64,
    dashes: Array,
    cap: String,
    opacity: f64,
}

/// A canvas context, and a cache of the styles used on it.
#[derive(Debug)]
pub(super) struct Pens {
    pub(super) context: CanvasRenderingContext2d,
    cache: Vec<(PenClasses, Option<Pen>)>,
    current: Option<usize>,
}

impl Pens {
    pub(super) fn new(context: CanvasRenderingContext2d) -> Pens {
        context.set_line_join("round");
        Pens { context, cache: Vec::new(), current: None }
    }

    /// Draws a path in the style of an element with these classes, with its opacity multiplied by `opacity_factor`.
    pub(super) fn draw(&mut self, classes: PenClasses, path: &Path2d, opacity_factor: f64) {
        let nth =
            self.cache.iter().position(|(cached, _)| *cached == classes).unwrap_or_else(|| {
                self.cache.push((classes, computed_pen(classes)));
                self.cache.len() - 1
            });
        let Some(pen) = &self.cache[nth].1 else { return };
        let context = &self.context;
        if self.current.replace(nth) != Some(nth) {
            context.set_stroke_style_str(&pen.stroke);
            context.set_line_width(pen.width);
            context.set_line_cap(&pen.cap);
            // This cannot fail: the dash lengths are finite numbers.
            let _ = context.set_line_dash(&pen.dashes);
            pen.fill.iter().for_each(|fill| context.set_fill_style_str(fill));
        }
        context.set_global_alpha(pen.opacity * opacity_factor);
        if pen.fill.is_some() {
            context.fill_with_path_2d(path);
        }
        context.stroke_with_path(path);
    }
}

/// Reads the computed style of a temporary element with these classes.
fn computed_pen((group_class, class): PenClasses) -> Option<Pen> {
    let window = web_sys::window()?;
    let document = window.document()?;
    let make = |name, class| {
        let element = document.create_element_ns(Some(SVG), name).ok()?;
        element.set_attribute("class", class).ok().map(|()| element)
    };
    let (group, path) = (make("svg", group_class)?, make("path", class)?);
    group.set_id("pen");
    group.append_child(&path).ok()?;
    document.body()?.append_child(&group).ok()?;
    let style = window.get_computed_style(&path).ok().flatten();
    let property =
        |name| style.as_ref().and_then(|it| it.get_property_value(name).ok()).unwrap_or_default();
    let dashes = property("stroke-dasharray");
    let dashes = dashes.split(',').map(js_sys::parse_float).filter(|dash| dash.is_finite());
    let pen = Pen {
        fill: Some(property("fill")).filter(|fill| fill != "none"),
        stroke: property("stroke"),
        width: js_sys::parse_float(&property("stroke-width")),
        dashes: dashes.map(JsValue::from).collect(),
        cap: property("stroke-linecap"),
        opacity: js_sys::parse_float(&property("opacity")),
    };
    group.remove();
    Some(pen).filter(|pen| 0.0 < pen.opacity)
}
