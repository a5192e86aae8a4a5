//! `Packed`: one serialized part of the view, which is omitted from an update if it has not changed.

use crate::wire_format::WireFormat;
use bytes::Bytes;
use serde::{Deserialize, Serialize};
use std::marker::PhantomData;

/// A view part as bytes, or nothing if it is unchanged. Comparing bytes means that no part has to be cloned or needs
/// comparison code.
#[derive(Debug, Serialize, Deserialize)]
#[serde(bound = "")]
pub struct Packed<T>(Option<Bytes>, PhantomData<T>);

impl<T> Default for Packed<T> {
    fn default() -> Packed<T> {
        Packed(None, PhantomData)
    }
}

impl<T: WireFormat> Packed<T> {
    /// Serializes a part.
    pub fn of(part: &T) -> Packed<T> {
        Packed(Some(part.to_bytes().into()), PhantomData)
    }
    /// Whether the page does not have it yet.
    pub fn is_new(&self) -> bool {
        self.0.is_some()
    }
    /// The part, if it is new.
    pub fn unpack(&self) -> Option<T> {
        self.0.as_deref().map(T::from_bytes)
    }
    /// Empties it if it equals `sent`, and otherwise stores it there.
    pub(crate) fn omit_if_sent(&mut self, sent: &mut Packed<T>) {
        omit_if_sent(&mut self.0, &mut sent.0);
    }
}

fn omit_if_sent(current: &mut Option<Bytes>, sent: &mut Option<Bytes>) {
    current.take_if(|current| Some(current) == sent.as_mut());
    if current.is_some() {
        sent.clone_from(current);
    }
}
