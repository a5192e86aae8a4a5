//! Restores the builder's layout for Undo and the browser's Back.

use super::Builder;
use super::layout::ClusterLayout;
use crate::simulation::context::Context;

impl Builder {
    pub(crate) fn restore_layout(&mut self, layout: &ClusterLayout, cx: &mut Context<'_>) {
        self.typed = None;
        self.set_layout(layout.clone(), cx);
    }
}
