//! Where things stand on the stage.
//!
//! Angles follow from what the servers are to each other (`current_roles`), pixels from the stage's own size.
//! Invariants: nobody stands on anybody, and a node without a role moves nobody.

pub use slotlab_protocol::view::stage::Ring;

use super::geometry::Point;
use super::node_angles;
use super::node_angles::Home;
use crate::app::run::forecast::FutureRole;

/// The largest ring, in pixels; a larger stage gives it air.
const LARGEST: f64 = 420.0;
/// Beyond so many nodes discs are small,
const MANY: usize = 12;
/// and beyond so many a shard is one disc.
const TOO_MANY: usize = 30;
/// Discs smaller than this say nothing, in pixels: then a shard is one disc, too.
const SMALLEST: f64 = 9.0;
/// What stays free between two discs, in pixels.
const GAP: f64 = 5.0;
/// Of so few nodes each has its port in its disc, however small the stage is:
const FEW: usize = 6;
/// a disc of this radius has room for four digits, in pixels,
const PORT: f64 = 17.5;
/// and so far outside the ring it stands beside its master's, not on it.
const APART: f64 = 35.0;

/// What stays free between a disc and the stage's edge, in pixels.
const EDGE: f64 = 6.0;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum RingStyle {
    /// A wide band with the masters on it.
    Plain,
    /// A narrow band with the masters on its outside, which leaves the inside to the keys.
    Data,
}

/// The largest ring that leaves room for labels. Replicas stand closer to it where the stage ends.
fn fit_data(width: f64, height: f64, homes: &[Home], nodes: usize) -> Ring {
    let tight = |radius: f64| {
        let (plain, band) = (ring_of(radius, nodes), (radius * 0.088).clamp(8.0, 24.0));
        let master = plain.master.min((radius * 0.132).max(PORT));
        let replica = plain.replica.min((master * 0.82).max(PORT));
        Ring { band, master, replica, out: band / 2.0 + replica + 3.0, ..plain }
    };
    let extent = |ring: &Ring| {
        let edge = ring.radius + ring.band / 2.0;
        homes.iter().fold((edge, edge), |(up, down), &home| {
            let (at, radius) = (data_point(ring, home, disc(ring, home)), disc(ring, home));
            (up.max(radius - at.y), down.max(at.y + radius))
        })
    };
    let ring = tight(largest((height * 0.4).min(width * 0.31).min(LARGEST), |radius| {
        let ring = tight(radius);
        let (up, down) = extent(&ring);
        up + down + 2.0 * EDGE <= height && 2.0 * (radius + ring.out + ring.replica + EDGE) <= width
    }));
    let ((up, down), out) = (extent(&ring), (ring.radius * 0.3).clamp(44.0, 78.0));
    // A constant centre keeps the keys in place while nodes move.
    let y = (height * 0.475).min(height - down - EDGE).max(up + EDGE);
    Ring { center: Point { x: width / 2.0, y }, out, ..ring }
}

/// Like `point`, but a master's disc of this radius ends at the inner edge of the band.
fn data_point(ring: &Ring, home: Home, radius: f64) -> Point {
    match home {
        Home::Ring(angle) => {
            ring.center.polar(angle, ring.radius + (radius - ring.band / 2.0).max(0.0))
        }
        Home::Outside(_) => point(ring, home),
    }
}

/// The largest whole radius up to `most` that fits.
fn largest(most: f64, fits: impl Fn(f64) -> bool) -> f64 {
    let (mut small, mut large) = (24.0, most.max(24.0));
    for _ in 0..16 {
        let middle = (small + large) / 2.0;
        if fits(middle) { small = middle } else { large = middle }
    }
    small.floor()
}

/// A ring of this radius at the origin, with all that follows from it.
fn ring_of(radius: f64, nodes: usize) -> Ring {
    let full = if MANY < nodes { 20.0 } else { 32.0 };
    let master = (12.0 + radius * 0.12).min(radius * 0.27).min(full);
    let few = nodes <= FEW;
    let at_least = |size: f64, least: f64| if few { size.max(least) } else { size };
    let master = at_least(master, PORT);
    Ring {
        center: Point::default(),
        radius,
        band: (radius * 0.155).clamp(8.0, 26.0),
        master,
        replica: at_least(master * 0.85, PORT),
        out: at_least((radius * 0.585).min(78.0), APART),
    }
}

/// Where a node with this home stands.
fn point(ring: &Ring, home: Home) -> Point {
    match home {
        Home::Ring(angle) => ring.center.polar(angle, ring.radius),
        Home::Outside(angle) => ring.center.polar(angle, ring.radius + ring.out),
    }
}

fn disc(ring: &Ring, home: Home) -> f64 {
    match home {
        Home::Ring(_) => ring.master,
        Home::Outside(_) => ring.replica,
    }
}

/// How far up, down and aside a cluster with these homes reaches from the ring's middle.
fn reach(ring: &Ring, homes: &[Home]) -> (f64, f64, f64) {
    let edge = ring.radius + ring.band / 2.0 + 4.0;
    let aside = ring.radius + ring.out + ring.replica;
    homes.iter().fold((edge, edge, aside), |(up, down, aside), &home| {
        let (at, radius) = (point(ring, home), disc(ring, home));
        (up.max(radius - at.y), down.max(at.y + radius), aside)
    })
}

/// The largest ring for which there is room on a stage.
fn fit(width: f64, height: f64, homes: &[Home], nodes: usize) -> Ring {
    let pad = ((height - 200.0) * 0.08).clamp(8.0, 60.0);
    let fits = |radius: f64| {
        let (up, down, aside) = reach(&ring_of(radius, nodes), homes);
        up + down + 2.0 * pad <= height && 2.0 * aside + 16.0 <= width
    };
    let ring = ring_of(largest(LARGEST, fits), nodes);
    let (up, down, aside) = reach(&ring, homes);
    // A little to the left, for most words stand to the right of what they speak of.
    let left = ((width - 2.0 * aside) * 0.2).clamp(0.0, 70.0);
    let center = Point { x: width / 2.0 - left, y: (height + up - down) / 2.0 };
    Ring { center, ..ring }
}

/// Where a node stands.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Seat {
    /// The middle of its disc.
    pub at: Point,
    /// Its disc's radius, in pixels.
    pub radius: f64,
    /// Its angle, in degrees.
    pub angle: f64,
    /// Whether it sits on the ring.
    pub on_ring: bool,
}

/// Where everything stands.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Layout {
    /// The ring.
    pub ring: Ring,
    /// A seat for each server. Where a shard is one disc, its servers share one.
    pub seats: Vec<Seat>,
    /// For each server the one whose seat it shares: itself, unless a shard is one disc.
    pub host: Vec<usize>,
}

impl Layout {
    /// For servers with these parts on a stage of so many pixels. `moved`: who has come to whose shard.
    pub fn new(width: f64, height: f64, parts: &[FutureRole], moved: &[(usize, usize)]) -> Layout {
        Layout::styled(RingStyle::Plain, (width, height), parts, moved)
    }

    pub(crate) fn styled(
        style: RingStyle,
        size: (f64, f64),
        parts: &[FutureRole],
        moved: &[(usize, usize)],
    ) -> Layout {
        let each: Vec<usize> = (0..parts.len()).collect();
        if parts.len() <= TOO_MANY {
            let layout = Layout::with(style, size, parts, moved, each.clone());
            let smallest = layout.seats.iter().map(|seat| seat.radius).fold(f64::MAX, f64::min);
            if SMALLEST <= smallest {
                return layout;
            }
        }
        let host = |&place: &usize| parts[place].host(place);
        Layout::with(style, size, parts, &[], each.iter().map(host).collect())
    }

    /// The same, but where shards are one disc the nodes of this server's shard stand inside the ring, beside
    /// their master. Nobody else moves.
    #[must_use]
    pub fn unfolded(mut self, of: usize) -> Layout {
        /// So many stand side by side.
        const SIDE_BY_SIDE: usize = 5;
        let Some(&master) = self.host.get(of) else { return self };
        let hidden = |place: &usize| *place != master && self.host[*place] == master;
        let replicas: Vec<usize> = (0..self.host.len()).filter(hidden).collect();
        let (ring, seat) = (self.ring, self.seats[master]);
        let radius = (ring.radius * 0.16).clamp(SMALLEST, PORT);
        for (row, replicas) in replicas.chunks(SIDE_BY_SIDE).enumerate() {
            let apart = 2.0 * radius + 2.0 * GAP;
            let deep = seat.radius + radius + 3.0 * GAP + row as f64 * apart;
            let inner = (ring.radius - deep).max(radius);
            for (nth, &place) in replicas.iter().enumerate() {
                let aside = nth as f64 - (replicas.len() - 1) as f64 / 2.0;
                let angle = seat.angle + aside * (apart / inner).to_degrees();
                let at = ring.center.polar(angle, inner);
                self.seats[place] = Seat { at, radius, angle, on_ring: false };
                self.host[place] = place;
            }
        }
        self
    }

    fn with(
        style: RingStyle,
        (width, height): (f64, f64),
        parts: &[FutureRole],
        moved: &[(usize, usize)],
        host: Vec<usize>,
    ) -> Layout {
        let own = |place: usize| host[place] == place;
        let mut homes = node_angles::homes(parts, &own);
        let count = (0..parts.len()).filter(|&place| own(place)).count();
        // Who joined later takes what room there is: the ring does not shrink for them.
        let founding = |place: &usize| own(*place) && parts[*place] != FutureRole::Joined;
        let founders: Vec<Home> =
            (0..parts.len()).filter(founding).map(|place| homes[place]).collect();
        let ring = match style {
            RingStyle::Plain => fit(width, height, &founders, founders.len()),
            RingStyle::Data => fit_data(width, height, &founders, founders.len()),
        };
        // A home that was left stays empty: whoever moved up into it would be taken for the one that left.
        let mut left = Vec::new();
        for &(place, to) in moved {
            let others = [&homes[..place], &homes[place + 1..], &left].concat();
            left.extend((parts[place] != FutureRole::Joined).then_some(homes[place]));
            if let (Home::Outside(_), Some(near)) =
                (homes[place], node_angles::beside(homes[to], &others))
            {
                homes[place] = near;
            }
        }
        let seat = |&home: &Home| {
            let radius = disc(&ring, home);
            let at = match style {
                RingStyle::Plain => point(&ring, home),
                RingStyle::Data => data_point(&ring, home, radius),
            };
            let inside = |at: f64, size: f64| at.min(size - radius - EDGE).max(radius + EDGE);
            let at = Point { x: inside(at.x, width), y: inside(at.y, height) };
            let (angle, on_ring) = match home {
                Home::Ring(angle) => (angle, true),
                Home::Outside(angle) => (angle, false),
            };
            Seat { at, radius, angle, on_ring }
        };
        let mut seats: Vec<Seat> = homes.iter().map(seat).collect();
        if 1 < count {
            let scale = room(&seats, &own);
            seats.iter_mut().for_each(|seat| seat.radius *= scale);
        }
        if style == RingStyle::Data {
            // A disc that has shrunk must still touch its arc.
            for seat in seats.iter_mut().filter(|seat| seat.on_ring && seat.radius < ring.master) {
                seat.at =
                    data_point(&ring, Home::Ring(seat.angle), seat.radius.max(ring.master * 0.5));
            }
        }
        let seats = host.iter().map(|&host| seats[host]).collect();
        Layout { ring, seats, host }
    }
}

/// By how much discs must be smaller for none to touch another.
fn room(seats: &[Seat], own: &dyn Fn(usize) -> bool) -> f64 {
    /// So much of the way between two middles their discs may take, however short it is.
    const SHARE: f64 = 0.7;
    let seats: Vec<Seat> = (0..seats.len()).filter(|at| own(*at)).map(|at| seats[at]).collect();
    let mut scale: f64 = 1.0;
    for (place, seat) in seats.iter().enumerate() {
        for other in &seats[..place] {
            if (seat.radius + other.radius) * scale < (seat.at.x - other.at.x).abs() * SHARE {
                continue;
            }
            let room = (seat.at.distance(other.at) - GAP).max(seat.at.distance(other.at) * SHARE);
            scale = scale.min(room / (seat.radius + other.radius));
        }
    }
    scale
}

#[cfg(test)]
mod tests {
    use super::*;

    fn three_shards() -> Vec<FutureRole> {
        let mut parts = vec![
            FutureRole::Master { first: 0, last: 5460 },
            FutureRole::Master { first: 5461, last: 10922 },
            FutureRole::Master { first: 10923, last: 16383 },
        ];
        parts.extend((0..3).map(FutureRole::ReplicaOf));
        parts
    }

    #[test]
    fn the_desktop_ring_has_the_measures_of_the_design() {
        let layout = Layout::new(1040.0, 660.0, &three_shards(), &[]);
        let ring = layout.ring;
        assert!((222.0..240.0).contains(&ring.radius), "{ring:?}");
        assert_eq!((ring.master, ring.out, ring.band), (32.0, 78.0, 26.0));
    }

    #[test]
    fn who_joins_later_moves_nobody() {
        let mut parts = three_shards();
        let before = Layout::new(1040.0, 660.0, &parts, &[]);
        parts.extend([FutureRole::Joined, FutureRole::Joined]);
        let after = Layout::new(1040.0, 660.0, &parts, &[]);
        let places = |layout: &Layout| -> Vec<Point> {
            layout.seats[..6].iter().map(|seat| seat.at).collect()
        };
        assert_eq!(places(&before), places(&after));
        assert!(after.seats[6].at.distance(after.seats[7].at) > 50.0);
    }
}
