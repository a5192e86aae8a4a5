//! Serializes the values that are sent between the page and the engine, using postcard.

mod reader;

use serde::Serialize;
use serde::de::DeserializeOwned;

use reader::Reader;

/// Serialization for the types that are sent often. It is implemented in this crate so that it is compiled once. The
/// generic [`pack`] and [`unpack`] are compiled in the calling crate, again after every change to the engine or a
/// component.
pub trait WireFormat {
    /// Serializes the value.
    fn to_bytes(&self) -> Vec<u8>;
    /// Deserializes bytes from `to_bytes`. Panics on any other bytes.
    fn from_bytes(bytes: &[u8]) -> Self;
}

macro_rules! impl_wire_format {
    ($($type:ty),*) => {$(
        impl $crate::WireFormat for $type {
            fn to_bytes(&self) -> Vec<u8> {
                $crate::pack(self)
            }
            fn from_bytes(bytes: &[u8]) -> Self {
                $crate::unpack(bytes)
            }
        }
    )*};
}
pub(crate) use impl_wire_format;

/// Serializes any value.
pub fn pack(value: &impl Serialize) -> Vec<u8> {
    postcard::to_vec(value).expect("all that crosses has a known length")
}

/// The value that was [`pack`]ed. Panics on any other bytes.
pub fn unpack<T: DeserializeOwned>(bytes: &[u8]) -> T {
    let Ok(value) = T::deserialize(&mut Reader(bytes));
    value
}

/// Like [`unpack`], for bytes that were stored.
pub fn try_unpack<T: DeserializeOwned>(bytes: &[u8]) -> Option<T> {
    postcard::from_bytes(bytes).ok()
}
