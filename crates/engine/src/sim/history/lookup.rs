//! Looks up operations by sequence number, for indexes and messages outside the engine.

use super::{History, Operation, OperationId};

impl OperationId {
    /// How many operations began before this one.
    pub fn number(self) -> u64 {
        self.0
    }
}

impl History {
    /// The operation with this [number](OperationId::number), unless it was dropped.
    pub fn numbered(&self, number: u64) -> Option<&Operation> {
        self.operations.get(number)
    }
    /// The number that the next operation will have.
    pub fn end(&self) -> u64 {
        self.operations.end()
    }
}
