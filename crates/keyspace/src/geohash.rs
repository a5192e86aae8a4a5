//! Encodes positions as 52-bit geohashes and computes distances and search areas for the GEO commands.
//!
//! The latitude and longitude ranges are each halved 26 times and the bits are interleaved, so that each grid cell is
//! one range of numbers. In Redis: geohash.c, geohash_helper.c, which also compute in `double`.

/// A place, in degrees.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct GeoPoint {
    /// East is positive.
    pub longitude: f64,
    /// North is positive.
    pub latitude: f64,
}

/// The greatest longitude.
pub const MAX_LONGITUDE: f64 = 180.0;
/// The greatest latitude that the Mercator projection shows.
pub const MAX_LATITUDE: f64 = 85.05112878;
/// The maximum precision, in bits per coordinate.
pub const MAX_STEPS: u32 = 26;

const EARTH_RADIUS_M: f64 = 6_372_797.560856;
/// Half of what the Mercator projection is wide, in metres.
const MERCATOR_M: f64 = 20_037_726.37;

/// A cell of the grid.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Cell {
    /// The precision, in bits per coordinate.
    pub steps: u32,
    /// Which column, from the west.
    pub x: u32,
    /// Which row, from the south.
    pub y: u32,
}

/// A bounding box, in degrees.
#[derive(Clone, Copy, PartialEq, Debug)]
#[expect(missing_docs, reason = "the names say it")]
pub struct BoundingBox {
    pub west: f64,
    pub south: f64,
    pub east: f64,
    pub north: f64,
}

impl GeoPoint {
    /// The cell that it lies in.
    pub fn cell(self, steps: u32) -> Cell {
        self.cell_within(MAX_LATITUDE, steps)
    }

    /// The cell that it lies in, on a grid that spans the latitudes from `-latitude` to `latitude`.
    fn cell_within(self, latitude: f64, steps: u32) -> Cell {
        let cells = f64::from(1u32 << steps);
        let x = (self.longitude + MAX_LONGITUDE) / (2.0 * MAX_LONGITUDE) * cells;
        let y = (self.latitude + latitude) / (2.0 * latitude) * cells;
        Cell { steps, x: x as u32, y: y as u32 }
    }

    /// The score of a member at this place.
    pub fn score(self) -> u64 {
        self.cell(MAX_STEPS).bits()
    }

    /// The place that a score stands for: the middle of its cell.
    pub fn of_score(score: f64) -> GeoPoint {
        let edges = Cell::of_bits(score as u64).edges();
        let middle = |low: f64, high: f64, limit: f64| ((low + high) / 2.0).clamp(-limit, limit);
        GeoPoint {
            longitude: middle(edges.west, edges.east, MAX_LONGITUDE),
            latitude: middle(edges.south, edges.north, MAX_LATITUDE),
        }
    }

    /// The great-circle distance between two points, in metres.
    pub fn distance(self, other: GeoPoint) -> f64 {
        let (from, to) = (self.latitude.to_radians(), other.latitude.to_radians());
        let v = ((other.longitude.to_radians() - self.longitude.to_radians()) / 2.0).sin();
        if v == 0.0 {
            // Along a meridian: the last digits differ from what the formula below gives.
            return EARTH_RADIUS_M * (to - from).abs();
        }
        let u = ((to - from) / 2.0).sin();
        2.0 * EARTH_RADIUS_M * (u * u + from.cos() * to.cos() * v * v).sqrt().asin()
    }

    /// The standard 11-character geohash string, which uses the full latitude range of -90 to 90.
    pub fn geohash_string(self) -> String {
        const ALPHABET: &[u8; 32] = b"0123456789bcdefghjkmnpqrstuvwxyz";
        let bits = self.cell_within(90.0, MAX_STEPS).bits();
        let letter = |at: u32| if at == 10 { 0 } else { bits >> (52 - (at + 1) * 5) & 31 };
        (0..11).map(|at| char::from(ALPHABET[letter(at) as usize])).collect()
    }

    /// The bounding box that extends `width` and `height` metres to each side of the point.
    fn bounding_box(self, width: f64, height: f64) -> BoundingBox {
        let half_height = (height / EARTH_RADIUS_M).to_degrees();
        let half_width_at =
            |latitude: f64| (width / EARTH_RADIUS_M / latitude.to_radians().cos()).to_degrees();
        let half_width = half_width_at(if self.latitude < 0.0 {
            self.latitude - half_height
        } else {
            self.latitude + half_height
        });
        BoundingBox {
            west: self.longitude - half_width,
            south: self.latitude - half_height,
            east: self.longitude + half_width,
            north: self.latitude + half_height,
        }
    }

    /// The cells to search for a shape around this point: the centre cell and its relevant neighbours, in Redis's
    /// order. `radius` chooses the cell size; the shape extends `width` and `height` to each side. All are in metres.
    pub fn cells(self, radius: f64, width: f64, height: f64) -> Vec<Cell> {
        let edges = self.bounding_box(width, height);
        let mut steps = self.steps_for(radius);
        let middle = self.cell(steps);
        let falls_short = middle.neighbour(0, 1).edges().north < edges.north
            || middle.neighbour(0, -1).edges().south > edges.south
            || middle.neighbour(1, 0).edges().east < edges.east
            || middle.neighbour(-1, 0).edges().west > edges.west;
        if 1 < steps && falls_short {
            steps -= 1;
        }
        let middle = self.cell(steps);
        let centre_edges = middle.edges();
        const AROUND: [(i32, i32); 8] =
            [(0, 1), (0, -1), (1, 0), (-1, 0), (1, 1), (-1, 1), (1, -1), (-1, -1)];
        let is_needed = |&(x, y): &(i32, i32)| {
            steps < 2
                || !(y < 0 && centre_edges.south < edges.south
                    || 0 < y && centre_edges.north > edges.north
                    || x < 0 && centre_edges.west < edges.west
                    || 0 < x && centre_edges.east > edges.east)
        };
        let others =
            AROUND.iter().filter(|side| is_needed(side)).map(|&(x, y)| middle.neighbour(x, y));
        let mut cells = vec![middle];
        for cell in others {
            if cells.last() != Some(&cell) {
                cells.push(cell);
            }
        }
        cells
    }

    /// The precision, in bits per coordinate, of the cells in which to search `radius` metres around the point.
    fn steps_for(self, mut radius: f64) -> u32 {
        if radius == 0.0 {
            return MAX_STEPS;
        }
        let mut steps = 1;
        while radius < MERCATOR_M {
            radius *= 2.0;
            steps += 1;
        }
        // Cells are narrower towards the poles.
        let towards_poles =
            i32::from(66.0 < self.latitude.abs()) + i32::from(80.0 < self.latitude.abs());
        (steps - 2 - towards_poles).clamp(1, MAX_STEPS as i32) as u32
    }
}

impl Cell {
    fn bits(self) -> u64 {
        let bit = |at: u32| u64::from(self.y >> at & 1) | u64::from(self.x >> at & 1) << 1;
        (0..self.steps).map(|at| bit(at) << (2 * at)).sum()
    }

    fn of_bits(bits: u64) -> Cell {
        let every_second =
            |bits: u64| (0..MAX_STEPS).map(|at| (bits >> (2 * at) & 1) << at).sum::<u64>() as u32;
        Cell { steps: MAX_STEPS, x: every_second(bits >> 1), y: every_second(bits) }
    }

    /// The half-open range of sorted set scores in this cell.
    pub fn scores(self) -> (u64, u64) {
        let align = |bits: u64| bits << (52 - 2 * self.steps);
        (align(self.bits()), align(self.bits() + 1))
    }

    /// The cell `x` columns and `y` rows away, wrapping around at the edges of the grid.
    fn neighbour(self, x: i32, y: i32) -> Cell {
        let mask = (1 << self.steps) - 1;
        let moved = |at: u32, by: i32| at.wrapping_add_signed(by) & mask;
        Cell { x: moved(self.x, x), y: moved(self.y, y), ..self }
    }

    fn edges(self) -> BoundingBox {
        let cells = f64::from(1u32 << self.steps);
        let edge = |at: u32, limit: f64| -limit + f64::from(at) / cells * (2.0 * limit);
        BoundingBox {
            west: edge(self.x, MAX_LONGITUDE),
            south: edge(self.y, MAX_LATITUDE),
            east: edge(self.x + 1, MAX_LONGITUDE),
            north: edge(self.y + 1, MAX_LATITUDE),
        }
    }
}
