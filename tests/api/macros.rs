//! The `api!` macro, which turns a list of public names into code that only compiles if they exist.

/// Checks modules and their contents. Each entry gives all paths of one module, then its items:
///
/// ```text
/// slotlab::sim, slotlab_engine::sim {
///     function, CONSTANT, Trait,
///     Struct struct { field, 0 } impl { method, CONSTANT, generic_method(_, Argv) },
///     Enum enum { Unit, Tuple(0 1), Record(from to) } impl { generic_method<()> },
/// }
/// ```
///
/// Items and variants are imported through every path; fields and methods are named through the
/// first. Rust cannot name a generic method without its types, so those come with example types.
macro_rules! api {
    ($($($($segment:ident)::+),+ { $($items:tt)* })*) => {
        $(api!(@module [$([$($segment)::+])+] { $($items)* });)*
    };
    (@module [$first:tt $($other:tt)*] $items:tt) => {
        api!(@items members $first $items);
        $(api!(@items skip $other $items);)*
    };
    (@items $members:ident [$($path:tt)*] {$(
        $item:ident $(<$parameter:ty>)?
        $(struct $fields:tt)?
        $(enum { $($variant:ident $(($($field:tt)*))?),* $(,)? })?
        $(impl $methods:tt)?
    ),* $(,)?}) => {
        const _: () = {
            use $($path)*::{self as module};
            $(
                use module::$item as _;
                $(use module::$item::{$($variant as _),*};)?
                api! {
                    @$members module::$item $(<$parameter>)?,
                    $(struct $fields)?
                    $(enum $item { $($($variant($($field)*))?)* })?
                    $(impl $methods)?
                }
            )*
        };
    };
    (@skip $($ignored:tt)*) => {};
    (@members $type:ty,) => {};
    (@members $type:ty,
        $(struct { $($field:tt),* $(,)? })?
        $(enum $enum:ident { $($variant:ident($($variant_field:tt)*))* })?
        $(impl { $($method:ident $(<$parameter:ty>)? $(($($argument:ty),*))?),* $(,)? })?
    ) => {
        const _: () = {
            // Never called, so no code is generated and nothing is linked.
            fn members(_value: &$type) {
                $($(let _ = &_value.$field;)*)?
                $($(if let module::$enum::$variant { $($variant_field: _,)* .. } = _value {})*)?
                $($(
                    let _ = <$type>::$method $(::<$parameter>)?
                        $(($(crate::macros::any::<$argument>()),*))?;
                )*)?
            }
        };
    };
}

/// Stands for an argument of any type in code that is compiled but never run.
pub(crate) fn any<T>() -> T {
    unreachable!("this test is only compiled")
}
