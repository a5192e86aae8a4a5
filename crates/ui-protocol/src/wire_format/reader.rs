//! Reads postcard's format with an error type that has no values.
//!
//! With postcard's own deserializer, every field of every type gets code that drops the fields before it and returns an
//! error, which `unpack` would only turn into a panic. Here the panic comes first, so none of that code is generated.
//! Numbers and texts are still decoded by postcard.

use std::fmt::{self, Display};

use serde::Deserialize;
use serde::de::value::U32Deserializer;
use serde::de::{
    self, DeserializeSeed, Deserializer, EnumAccess, Expected, MapAccess, SeqAccess, Unexpected,
    VariantAccess, Visitor,
};

#[cold]
fn mismatch() -> ! {
    panic!("page and engine are of one build")
}

/// An error that panics instead of being created.
#[derive(Debug)]
pub(super) enum Never {}

impl Display for Never {
    fn fmt(&self, _: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {}
    }
}

impl std::error::Error for Never {}

/// The provided methods would format their arguments, and so keep a description of every type in the program.
impl de::Error for Never {
    fn custom<T: Display>(_: T) -> Never {
        mismatch()
    }
    fn invalid_type(_: Unexpected, _: &dyn Expected) -> Never {
        mismatch()
    }
    fn invalid_value(_: Unexpected, _: &dyn Expected) -> Never {
        mismatch()
    }
    fn invalid_length(_: usize, _: &dyn Expected) -> Never {
        mismatch()
    }
}

/// The bytes that have not been read yet.
pub(super) struct Reader<'de>(pub(super) &'de [u8]);

impl<'de> Reader<'de> {
    fn take<T: Deserialize<'de>>(&mut self) -> T {
        let Ok((value, rest)) = postcard::take_from_bytes(self.0) else { mismatch() };
        self.0 = rest;
        value
    }
}

macro_rules! decode_with_postcard {
    ($($method:ident $visit:ident,)*) => {$(
        fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Never> {
            visitor.$visit(self.take())
        }
    )*};
}

/// Defines methods that read nothing themselves. Their arguments, which are names and lengths, are not in the format.
macro_rules! pass_on {
    ($($method:ident($($argument:ty),*) $visit:ident,)*) => {$(
        #[inline(always)]
        fn $method<V: Visitor<'de>>(self, $(_: $argument,)* visitor: V) -> Result<V::Value, Never> {
            visitor.$visit(self)
        }
    )*};
}

type Name = &'static str;

impl<'de> Deserializer<'de> for &mut Reader<'de> {
    type Error = Never;

    decode_with_postcard! {
        deserialize_bool visit_bool,
        deserialize_i8 visit_i8,
        deserialize_i16 visit_i16,
        deserialize_i32 visit_i32,
        deserialize_i64 visit_i64,
        deserialize_i128 visit_i128,
        deserialize_u8 visit_u8,
        deserialize_u16 visit_u16,
        deserialize_u32 visit_u32,
        deserialize_u64 visit_u64,
        deserialize_u128 visit_u128,
        deserialize_f32 visit_f32,
        deserialize_f64 visit_f64,
        deserialize_char visit_char,
        deserialize_str visit_borrowed_str,
        deserialize_string visit_str,
        deserialize_bytes visit_borrowed_bytes,
        deserialize_byte_buf visit_bytes,
    }

    pass_on! {
        deserialize_newtype_struct(Name) visit_newtype_struct,
        deserialize_tuple(usize) visit_seq,
        deserialize_tuple_struct(Name, usize) visit_seq,
        deserialize_struct(Name, &'static [Name]) visit_seq,
        deserialize_enum(Name, &'static [Name]) visit_enum,
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Never> {
        if self.take() { visitor.visit_some(self) } else { visitor.visit_none() }
    }
    fn deserialize_unit<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Never> {
        visitor.visit_unit()
    }
    fn deserialize_unit_struct<V: Visitor<'de>>(self, _: Name, to: V) -> Result<V::Value, Never> {
        to.visit_unit()
    }
    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Never> {
        visitor.visit_seq(Items { left: self.take(), reader: self })
    }
    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Never> {
        visitor.visit_map(Items { left: self.take(), reader: self })
    }
    /// The format does not describe itself.
    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, Never> {
        mismatch()
    }
    serde::forward_to_deserialize_any! { identifier ignored_any }

    fn is_human_readable(&self) -> bool {
        false
    }
}

/// The fields of a struct or tuple. Its visitor knows how many there are.
impl<'de> SeqAccess<'de> for Reader<'de> {
    type Error = Never;

    #[inline(always)]
    fn next_element_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<Option<T::Value>, Never> {
        let Ok(value) = seed.deserialize(self);
        Ok(Some(value))
    }
}

impl<'de> EnumAccess<'de> for &mut Reader<'de> {
    type Error = Never;
    type Variant = Self;

    #[inline(always)]
    fn variant_seed<T: DeserializeSeed<'de>>(self, seed: T) -> Result<(T::Value, Self), Never> {
        let Ok(variant) = seed.deserialize(U32Deserializer::<Never>::new(self.take()));
        Ok((variant, self))
    }
}

impl<'de> VariantAccess<'de> for &mut Reader<'de> {
    type Error = Never;

    fn unit_variant(self) -> Result<(), Never> {
        Ok(())
    }
    fn newtype_variant_seed<T: DeserializeSeed<'de>>(self, seed: T) -> Result<T::Value, Never> {
        seed.deserialize(self)
    }
    pass_on! {
        tuple_variant(usize) visit_seq,
        struct_variant(&'static [Name]) visit_seq,
    }
}

/// The items of a list or the entries of a map.
struct Items<'a, 'de> {
    left: usize,
    reader: &'a mut Reader<'de>,
}

impl<'de> SeqAccess<'de> for Items<'_, 'de> {
    type Error = Never;

    #[inline(always)]
    fn next_element_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<Option<T::Value>, Never> {
        let Some(left) = self.left.checked_sub(1) else { return Ok(None) };
        self.left = left;
        self.reader.next_element_seed(seed)
    }
    fn size_hint(&self) -> Option<usize> {
        Some(self.left)
    }
}

impl<'de> MapAccess<'de> for Items<'_, 'de> {
    type Error = Never;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, Never> {
        self.next_element_seed(seed)
    }
    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, Never> {
        seed.deserialize(&mut *self.reader)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;
    use std::net::SocketAddr;

    use serde::{Deserialize, Serialize};

    use crate::{pack, unpack};

    #[derive(PartialEq, Debug, Serialize, Deserialize)]
    enum Shape {
        Unit,
        Newtype(Option<Box<Shape>>),
        Tuple(i64, f32, char, [u16; 2], ()),
        Struct { map: BTreeMap<String, Result<bool, usize>>, address: SocketAddr },
    }

    #[test]
    fn every_shape_of_data_reads_back() {
        let map = [("é".into(), Ok(true)), (String::new(), Err(300))].into();
        let shapes = vec![
            Shape::Newtype(Some(Box::new(Shape::Unit))),
            Shape::Tuple(i64::MIN, 0.5, 'é', [1, 999], ()),
            Shape::Struct { map, address: ([10, 0, 0, 1], 7001).into() },
            Shape::Newtype(None),
        ];
        assert_eq!(unpack::<Vec<Shape>>(&pack(&shapes)), shapes);
    }

    #[test]
    #[should_panic = "of one build"]
    fn an_unknown_variant_panics() {
        unpack::<Shape>(&[4]);
    }

    #[test]
    #[should_panic = "of one build"]
    fn missing_bytes_panic() {
        unpack::<Shape>(&[2, 1]);
    }
}
