//! Paints moving packets on one canvas over the stage. Moving or fading SVG elements would make the browser repaint the
//! whole ring on every frame. While the simulation is paused, `packets` draws them as elements instead.
//!
//! A "ghost" is the fading mark of a packet that has arrived.

mod canvas_styles;

use canvas_styles::Pens;
use slotlab_ui_kit::browser;
use slotlab_ui_kit::glyph::{LOST, shape};
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_kit::view_parts::Parts;
use slotlab_ui_protocol::page::Theme;
use slotlab_ui_protocol::view::outline::Outline;
use slotlab_ui_protocol::view::packets::{
    ArrivedPacket, FADE_OUT_US, IMPORTANT_FADE_OUT_US, Traffic,
};
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::stage::Stage;
use std::f64::consts::TAU;
use wasm_bindgen::JsCast;
use web_sys::{HtmlCanvasElement, Path2d};
use yew::NodeRef;

/// The repaint interval while packets only fade, in wall-clock microseconds. Opacity steps of a twentieth are
/// invisible.
const FADE_US: u64 = 60_000;
/// A ghost's initial opacity, as in `@keyframes fade`.
const INITIAL_OPACITY: f64 = 0.75;

/// The settings that a canvas was prepared for: width, height, pixel ratio and theme.
type CanvasSettings = (f64, f64, f64, Theme);

/// Paints the packets.
#[derive(Debug, Default)]
pub struct Painter {
    surface: Option<Canvas>,
    /// The traffic on the canvas, and the wall-clock time at which it was painted.
    painted: Option<(Shared<Traffic>, u64)>,
    trails: Vec<Trail>,
}

/// A ghost's cached path, and the wall-clock time at which it first appeared.
#[derive(Clone, Debug)]
struct Trail {
    key: (u64, u64),
    since: u64,
    path: Path2d,
}

/// A prepared canvas, with its cached styles and glyph paths.
#[derive(Debug)]
struct Canvas {
    settings: CanvasSettings,
    pens: Pens,
    /// The glyphs' paths, each parsed once.
    shapes: Vec<(&'static str, Path2d)>,
}

impl Painter {
    /// Brings the canvas up to date. A browser without canvas support shows packets only while paused.
    pub fn paint(&mut self, canvas: &NodeRef, parts: &Parts) {
        self.paint_traffic(canvas, &parts.traffic, &parts.stage, &parts.outline);
    }

    fn paint_traffic(
        &mut self,
        canvas: &NodeRef,
        traffic: &Shared<Traffic>,
        stage: &Stage,
        outline: &Outline,
    ) {
        let Some(now) = browser::wall_clock_micros() else { return };
        if !self.is_due(traffic, now) {
            return;
        }
        // The projector layout scales the stage up.
        let zoom = if outline.is_presenting { 1.5 } else { 1.0 };
        let Some(window) = web_sys::window() else { return };
        let scale = (window.device_pixel_ratio() * zoom).min(2.0);
        let canvas_settings = (stage.width, stage.height, scale, outline.theme);
        if self.surface.as_ref().is_none_or(|surface| surface.settings != canvas_settings) {
            let Some(canvas) = canvas.cast() else { return };
            (self.surface, self.trails) = (Canvas::new(&canvas, canvas_settings), Vec::new());
        }
        let trails = traffic.arrived.iter().map(|ghost| self.trail(ghost, now));
        let Some(trails) = trails.collect::<Option<_>>() else { return };
        self.trails = trails;
        self.painted = (!is_empty(traffic)).then(|| (traffic.clone(), now));
        let Some(surface) = &mut self.surface else { return };
        surface.draw_paths(traffic, &self.trails, now);
        surface.erase_nodes_and_labels(stage);
        surface.glyphs(traffic, &self.trails, now);
    }

    fn is_due(&self, traffic: &Traffic, now: u64) -> bool {
        match &self.painted {
            None => !is_empty(traffic),
            Some((last, at)) => {
                is_empty(traffic) || last.flights != traffic.flights || at + FADE_US <= now
            }
        }
    }

    fn trail(&self, ghost: &ArrivedPacket, now: u64) -> Option<Trail> {
        let known = self.trails.iter().find(|trail| trail.key == ghost.key).cloned();
        known.or_else(|| Some(Trail { key: ghost.key, since: now, path: path(&ghost.trail)? }))
    }
}

impl Canvas {
    fn new(canvas: &HtmlCanvasElement, settings: CanvasSettings) -> Option<Canvas> {
        let (width, height, scale, _) = settings;
        canvas.set_width((width * scale) as u32);
        canvas.set_height((height * scale) as u32);
        let pens = Pens::new(canvas.get_context("2d").ok()??.unchecked_into());
        Some(Canvas { settings, pens, shapes: Vec::new() })
    }

    fn draw_paths(&mut self, traffic: &Traffic, trails: &[Trail], now: u64) {
        self.set_transform(Point::default(), 0.0);
        self.pens.context.clear_rect(0.0, 0.0, self.settings.0, self.settings.1);
        for (ghost, trail) in traffic.arrived.iter().zip(trails) {
            self.pens.draw(("", ghost.trail_class), &trail.path, fade_opacity(ghost, trail, now));
        }
        for flight in &traffic.flights {
            let is_routine = flight.glyph.is_routine();
            let ahead_class = if is_routine { "ch ahead quiet" } else { "ch ahead live" };
            let behind_class = if is_routine { "ch quiet" } else { "ch live" };
            if let (Some(ahead_path), Some(behind_path)) =
                (path(&flight.path_ahead), path(&flight.path_behind))
            {
                self.pens.draw(("", ahead_class), &ahead_path, 1.0);
                self.pens.draw(("", behind_class), &behind_path, 1.0);
            }
        }
    }

    /// Erases the areas of nodes and labels, so that the paths appear to pass below them.
    fn erase_nodes_and_labels(&self, stage: &Stage) {
        let context = &self.pens.context;
        _ = context.set_global_composite_operation("destination-out");
        context.set_global_alpha(1.0);
        for disc in &stage.discs {
            context.begin_path();
            _ = context.arc(disc.at.x, disc.at.y, disc.radius + 2.0, 0.0, TAU);
            context.fill();
        }
        for area in stage.labels.iter().map(|label| label.area) {
            context.clear_rect(area.x, area.y, area.width, area.height);
        }
        _ = context.set_global_composite_operation("source-over");
    }

    fn glyphs(&mut self, traffic: &Traffic, trails: &[Trail], now: u64) {
        for (ghost, trail) in traffic.arrived.iter().zip(trails) {
            self.set_transform(ghost.at, ghost.rotation);
            let group_class = if ghost.glyph.is_important() { "ghost loud" } else { "ghost" };
            for &(class, outline) in
                shape(ghost.glyph).iter().chain(ghost.is_dropped.then_some(&LOST))
            {
                self.draw_glyph((group_class, class), outline, fade_opacity(ghost, trail, now));
            }
        }
        for flight in &traffic.flights {
            self.set_transform(flight.at, flight.rotation);
            for &(class, outline) in shape(flight.glyph) {
                self.draw_glyph(("", class), outline, 1.0);
            }
        }
    }

    fn draw_glyph(
        &mut self,
        classes: canvas_styles::PenClasses,
        outline: &'static str,
        opacity: f64,
    ) {
        let known = self.shapes.iter().position(|(cached, _)| *cached == outline);
        let nth = known.unwrap_or(self.shapes.len());
        if known.is_none() {
            let Some(path) = path(outline) else { return };
            self.shapes.push((outline, path));
        }
        self.pens.draw(classes, &self.shapes[nth].1, opacity);
    }

    fn set_transform(&self, at: Point, degrees: f64) {
        let (scale, context) = (self.settings.2, &self.pens.context);
        _ = context.set_transform(scale, 0.0, 0.0, scale, at.x * scale, at.y * scale);
        _ = context.rotate(degrees.to_radians());
    }
}

fn is_empty(traffic: &Traffic) -> bool {
    traffic.flights.is_empty() && traffic.arrived.is_empty()
}

fn path(outline: &str) -> Option<Path2d> {
    Path2d::new_with_path_string(outline).ok()
}

fn fade_opacity(ghost: &ArrivedPacket, trail: &Trail, now: u64) -> f64 {
    let fade_us = if ghost.glyph.is_important() { IMPORTANT_FADE_OUT_US } else { FADE_OUT_US };
    INITIAL_OPACITY * (1.0 - now.saturating_sub(trail.since) as f64 / fade_us as f64).max(0.0)
}
