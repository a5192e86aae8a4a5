//! Exports the stage as a standalone SVG or PNG, by copying each element's computed styles into attributes.

use js_sys::{Array, Function, Reflect, encode_uri_component};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement, HtmlImageElement};

/// The SVG namespace.
pub const SVG: &str = "http://www.w3.org/2000/svg";

/// The style properties that are copied into attributes.
const STYLES: [&str; 19] = [
    "fill",
    "fill-opacity",
    "stroke",
    "stroke-width",
    "stroke-opacity",
    "stroke-dasharray",
    "stroke-dashoffset",
    "stroke-linecap",
    "stroke-linejoin",
    "opacity",
    "display",
    "visibility",
    "paint-order",
    "font-family",
    "font-size",
    "font-weight",
    "text-anchor",
    "dominant-baseline",
    "letter-spacing",
];

/// The stage as currently drawn, as SVG text; `None` if there is none.
pub fn stage_svg() -> Option<String> {
    let document = web_sys::window()?.document()?;
    let original = document.query_selector(".stage-svg, .diagram .diagram-svg").ok()??;
    let copy: Element = call(&original, "cloneNode", &true.into())?.dyn_into().ok()?;
    for (element, copied) in descendants(&original)?.iter().zip(descendants(&copy)?.iter()) {
        inline_styles(element.dyn_ref()?, copied.dyn_ref()?);
    }
    let background = document.body().and_then(|body| window_style(&body, "background-color"));
    // Draw the background as a rectangle: the content security policy allows no styles, even in the image from which a
    // PNG is made.
    if let (Some(colour), Ok(backdrop)) =
        (background, document.create_element_ns(Some(SVG), "rect"))
    {
        for (name, value) in [("width", "100%"), ("height", "100%"), ("fill", &*colour)] {
            let _ = backdrop.set_attribute(name, value);
        }
        let _ = copy.insert_before(&backdrop, copy.first_child().as_ref());
    }
    let _ = copy.set_attribute("xmlns", SVG);
    Some(copy.outer_html())
}

/// The scale factor of a PNG, which matches a high-density screen.
const PNG_SCALE: f64 = 2.0;

/// Draws an SVG on a canvas, scaled by `scale`.
async fn rasterize(svg: &str, scale: f64) -> Option<CanvasRenderingContext2d> {
    let image = HtmlImageElement::new().ok()?;
    image.set_src(&format!("data:image/svg+xml,{}", encode_uri_component(svg)));
    JsFuture::from(image.decode()).await.ok()?;
    let canvas: HtmlCanvasElement =
        web_sys::window()?.document()?.create_element("canvas").ok()?.unchecked_into();
    let (width, height) = (f64::from(image.width()) * scale, f64::from(image.height()) * scale);
    canvas.set_width(width as u32);
    canvas.set_height(height as u32);
    let context: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.unchecked_into();
    context
        .draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)
        .ok()?;
    Some(context)
}

/// The pixels of a drawing of this size, four bytes each.
pub async fn pixels(svg: &str, (width, height): (u16, u16)) -> Option<Vec<u8>> {
    let context = rasterize(svg, 1.0).await?;
    Some(context.get_image_data(0.0, 0.0, width.into(), height.into()).ok()?.data().0)
}

/// Converts an SVG to PNG, for sites that do not accept SVG; `None` if the browser cannot.
pub async fn png(svg: &str) -> Option<Vec<u8>> {
    let data_url = rasterize(svg, PNG_SCALE).await?.canvas()?.to_data_url().ok()?;
    // `atob` returns one character per byte.
    let bytes = call(&web_sys::window()?.into(), "atob", &data_url.split_once(',')?.1.into())?;
    Some(bytes.as_string()?.chars().map(|letter| letter as u8).collect())
}

fn window_style(element: &Element, name: &str) -> Option<String> {
    web_sys::window()?.get_computed_style(element).ok()??.get_property_value(name).ok()
}

fn inline_styles(original: &Element, copied: &Element) {
    let styles = web_sys::window().and_then(|window| window.get_computed_style(original).ok()?);
    let Some(styles) = styles else { return };
    for name in STYLES {
        if let Ok(value) = styles.get_property_value(name)
            && !value.is_empty()
        {
            let _ = copied.set_attribute(name, &value);
        }
    }
    for name in ["class", "style", "tabindex"] {
        let _ = copied.remove_attribute(name);
    }
}

/// Everything inside an element, in the order of the document.
fn descendants(element: &Element) -> Option<Array> {
    Some(Array::from(&call(element, "querySelectorAll", &"*".into())?))
}

/// Calls a JavaScript method by name, with one argument. `None` if it is missing or throws.
fn call(object: &JsValue, name: &str, argument: &JsValue) -> Option<JsValue> {
    let function: Function = Reflect::get(object, &name.into()).ok()?.dyn_into().ok()?;
    function.call1(object, argument).ok()
}
