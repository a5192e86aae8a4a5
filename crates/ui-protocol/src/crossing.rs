//! Values as the bytes that cross.

use serde::Serialize;
use serde::de::DeserializeOwned;

/// What crosses all the time. Its code is made in this package: that of [`pack`] and [`unpack`] is made where they are
/// called, which is read again after every change of the engine or of a component.
pub trait Crossing {
    /// As it crosses.
    fn to_bytes(&self) -> Vec<u8>;
    /// The value that has crossed. Panics on any other bytes.
    fn from_bytes(bytes: &[u8]) -> Self;
}

macro_rules! crossing {
    ($($type:ty),*) => {$(
        impl Crossing for $type {
            fn to_bytes(&self) -> Vec<u8> {
                $crate::pack(self)
            }
            fn from_bytes(bytes: &[u8]) -> Self {
                $crate::unpack(bytes)
            }
        }
    )*};
}
pub(crate) use crossing;

/// Any value as it crosses.
pub fn pack(value: &impl Serialize) -> Vec<u8> {
    postcard::to_allocvec(value).expect("all that crosses has a known length")
}

/// The value that was [`pack`]ed. Panics on any other bytes.
pub fn unpack<T: DeserializeOwned>(bytes: &[u8]) -> T {
    postcard::from_bytes(bytes).expect("page and engine are of one build")
}
