//! Draws the client in the centre of the ring: its cached slot map, its streams, and the hops of its last request.

mod hops;
mod map;
mod side_label;
mod streams;

use super::client_sign::{self};
use super::label_layout::LabelLayout;
use super::last_command;
use super::layout::{DiscPosition, Layout, is_narrow};
use super::lesson_ring::RingOptions;
use super::scene::Scene;
use crate::Session;
use crate::formats::part_view::Detail;
use crate::simulation::current_client::{CurrentClient, Program};
use crate::simulation::run::Run;
use slotlab_client_tools::client::Library;
use slotlab_common::i18n::{text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::availability::{NoReplyReason, SlotStatus};
use slotlab_ui_protocol::view::client::ClientSign;
use slotlab_ui_protocol::view::data::ClientDrawing;
use slotlab_ui_protocol::view::labels::Area;
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::stage::Stage;

/// The client's disc.
pub(super) fn client_disc(
    session: &Session,
    client: &CurrentClient,
    layout: &Layout,
    options: &RingOptions<'_>,
) -> ClientSign {
    let (lang, size) = (session.page.lang, session.page.stage_size);
    // On a narrow stage, the facts of a lesson need the room more than an idle client does.
    let is_idle = client.streams.is_empty()
        && session.run.as_ref().and_then(|run| session.navigation.requests.drawn(run)).is_none();
    let gives_way =
        options.part.is_some_and(|it| it.node_label.is_some()) && is_idle && is_narrow(size);
    let is_unused = session.embed.figure.as_ref().is_some_and(|it| !it.sends_commands()) && is_idle;
    let name = match client.program {
        _ if options.is_center_taken || gives_way || is_unused => {
            return client_sign::draw(size, layout, "");
        }
        Program::RedisCli => return last_command::client(session, layout),
        Program::Application(Library::Lettuce) => "Lettuce".into(),
        Program::Application(Library::Jedis) => "Jedis".into(),
        Program::Application(Library::RedisPy) => "redis-py".into(),
        Program::Application(Library::Ioredis) => "ioredis".into(),
        Program::Application(Library::NodeRedis) => "node-redis".into(),
        Program::Application(Library::GoRedis) => "go-redis".into(),
        Program::Application(_) | Program::Traffic => word(lang, "client-application"),
    };
    let id =
        if client.map.is_empty() { "client-application.says" } else { "client-application.mapped" };
    ClientSign {
        tooltip: text(lang, id, &[("name", name.as_str().into())]),
        ..client_sign::draw(size, layout, &name)
    }
}

/// The nodes of the drawn request, which need a disc however large the cluster is.
pub(super) fn request_nodes(session: &Session, run: &Run) -> Vec<ContainerIx> {
    let requests = &session.navigation.requests;
    let hops = requests.drawn(run).map(|_| requests.hops(run)).unwrap_or_default();
    hops.into_iter().flat_map(|it| it.node.into_iter().chain(it.replicas)).collect()
}

/// The inputs of the client's drawing.
struct Source<'a> {
    session: &'a Session,
    run: &'a Run,
    scene: &'a Scene<'a>,
    client: &'a CurrentClient,
    center: Point,
    /// The radius of the client's disc together with its map.
    radius: f64,
}

impl Source<'_> {
    fn index(&self, node: ContainerIx) -> Option<usize> {
        self.scene.members.0.iter().position(|it| it.ix == node)
    }

    /// `None` for a node that a lesson leaves out.
    fn position(&self, node: ContainerIx) -> Option<DiscPosition> {
        let layout = self.scene.layout;
        layout.positions.get(layout.representative[self.index(node)?]).copied()
    }

    /// Whether the network keeps the client from the node.
    fn is_blocked(&self, node: ContainerIx) -> bool {
        matches!(
            self.run.world().slot_status_from(self.client.place, node),
            SlotStatus::Silent(NoReplyReason::Partitioned | NoReplyReason::Unroutable)
        )
    }

    /// The distance from the centre at which what is blocked ends: just beyond a partition's outline.
    fn blocked_at(&self) -> f64 {
        self.radius + (self.scene.layout.ring.radius * 0.16).clamp(20.0, 36.0)
    }
}

pub(super) fn draw(
    session: &Session,
    run: &Run,
    (scene, client): (&Scene<'_>, &CurrentClient),
    stage: &mut Stage,
    layout: &mut LabelLayout,
) -> ClientDrawing {
    let hides = |detail| session.lessons.part_view().is_some_and(|it| it.hides(detail));
    if scene.client.name.is_empty() || hides(Detail::Result) {
        return ClientDrawing::default();
    }
    let (center, has_map) = (scene.client.at, !client.map.is_empty() && !hides(Detail::Slots));
    let radius = client_sign::radius(scene.client) + if has_map { map::MAP_EXTENT } else { 0.0 };
    let source = Source { session, run, scene, client, center, radius };
    layout
        .reserve(Area { x: center.x, y: center.y, width: 0.0, height: 0.0 }.expanded(radius - 2.0));
    let mut drawing = ClientDrawing::default();
    if session.navigation.requests.drawn(run).is_some() {
        hops::draw(&source, &mut drawing, layout);
    } else if !client.streams.is_empty() {
        drawing.streams = streams::draw(&source, stage, layout);
        drawing.is_flowing = session.playback.playing && !session.page.prefers_reduced_motion;
    }
    if has_map {
        drawing.map = map::draw(&source, stage, layout);
    }
    drawing
}
