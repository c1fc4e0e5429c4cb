//! The types that the fields of a [message](super::message) can have.

use super::{
    message::{Item, Message, ReadField, WriteField, decode, merge},
    wire::{Fields, Value, WireError},
};
use crate::base::Bytes;

/// Returns the number in a field.
///
/// # Errors
/// [`WireError::WrongWireType`] if it has another type.
pub(crate) fn number(name: &'static str, value: Value<'_>) -> Result<u64, WireError> {
    let Value::Varint(n) = value else {
        return Err(WireError::WrongWireType { wire_type: value.wire_type(), field: name });
    };
    Ok(n)
}

/// Returns the bytes of a field that has a length.
///
/// # Errors
/// [`WireError::WrongWireType`] if it's a number.
pub(crate) fn bytes<'a>(name: &'static str, value: Value<'a>) -> Result<&'a [u8], WireError> {
    let Value::Bytes(bytes) = value else {
        return Err(WireError::WrongWireType { wire_type: value.wire_type(), field: name });
    };
    Ok(bytes)
}

/// Implements a type of field: whether there's something to write, what to write, and how to read it.
macro_rules! fields {
    ($( $type:ty: |$it:ident| $is_there:expr => $item:expr, |$name:ident, $value:ident| $read:expr; )*) => { $(
        impl WriteField for $type {
            fn each(&self, show: &mut dyn FnMut(Item<'_>)) {
                let $it = self;
                if $is_there {
                    show($item);
                }
            }

            fn each_with_zeros(&self, show: &mut dyn FnMut(Item<'_>)) {
                let $it = self;
                match $item {
                    // bytes that are absent can't be told from empty ones
                    Item::Bytes([]) | Item::Text("") => {}
                    item => show(item),
                }
            }
        }

        impl ReadField for $type {
            fn take(&mut self, $name: &'static str, $value: Value<'_>) -> Result<(), WireError> {
                *self = $read;
                Ok(())
            }
        }
    )* };
}

fields! {
    i64: |n| *n != 0 => Item::Signed(*n), |name, value| number(name, value)? as i64;
    i32: |n| *n != 0 => Item::Signed(i64::from(*n)), |name, value| number(name, value)? as i32;
    u64: |n| *n != 0 => Item::Unsigned(*n), |name, value| number(name, value)?;
    u32: |n| *n != 0 => Item::Unsigned(u64::from(*n)), |name, value| number(name, value)? as u32;
    bool: |is| *is => Item::Flag(*is), |name, value| number(name, value)? != 0;
    Bytes: |it| !it.is_empty() => Item::Bytes(it), |name, value| bytes(name, value)?.into();
    String: |it| !it.is_empty() => Item::Text(it), |name, value| read_text(name, value)?;
}

fn read_text(name: &'static str, value: Value<'_>) -> Result<String, WireError> {
    Ok(String::from_utf8_lossy(bytes(name, value)?).into_owned())
}

/// Makes enumerations types of fields. Their numbers start at 0.
macro_rules! enumerations {
    ($( $of:ident { $($variant:ident)* } )*) => { $(
        impl $crate::base::encoding::message::WriteField for $of {
            fn each(&self, show: &mut dyn FnMut($crate::base::encoding::message::Item<'_>)) {
                $crate::base::encoding::message::WriteField::each(&(*self as u64), show);
            }

            fn each_with_zeros(&self, show: &mut dyn FnMut($crate::base::encoding::message::Item<'_>)) {
                $crate::base::encoding::message::WriteField::each_with_zeros(&(*self as u64), show);
            }
        }

        impl $crate::base::encoding::message::ReadField for $of {
            fn take(
                &mut self,
                field: &'static str,
                value: $crate::base::encoding::wire::Value<'_>,
            ) -> Result<(), $crate::base::encoding::wire::WireError> {
                let value = $crate::base::encoding::message::number(field, value)?;
                let it = [$($of::$variant),*].into_iter().find(|it| *it as u64 == value);
                *self = it.ok_or($crate::base::encoding::wire::WireError::BadEnum { field, value })?;
                Ok(())
            }
        }
    )* };
}

pub(crate) use enumerations;

/// Implements lists. Empty items are written too.
macro_rules! lists {
    ($( $type:ty: $item:ident, $read:expr; )*) => { $(
        impl WriteField for Vec<$type> {
            fn each(&self, show: &mut dyn FnMut(Item<'_>)) {
                self.iter().for_each(|item| show(Item::$item(item)));
            }

            fn is_list(&self) -> bool {
                true
            }
        }

        impl ReadField for Vec<$type> {
            fn take(&mut self, name: &'static str, value: Value<'_>) -> Result<(), WireError> {
                self.push($read(name, value)?);
                Ok(())
            }
        }
    )* };
}

lists! {
    String: Text, read_text;
    Bytes: Bytes, |name, value| bytes(name, value).map(Bytes::from);
}

impl WriteField for Vec<u64> {
    fn each(&self, show: &mut dyn FnMut(Item<'_>)) {
        self.iter().for_each(|n| show(Item::Unsigned(*n)));
    }

    fn is_list(&self) -> bool {
        true
    }
}

impl ReadField for Vec<u64> {
    /// Adds one number, or all of a packed list.
    fn take(&mut self, name: &'static str, value: Value<'_>) -> Result<(), WireError> {
        if let Value::Bytes(packed) = value {
            self.extend(Fields::packed(packed)?);
        } else {
            self.push(number(name, value)?);
        }
        Ok(())
    }
}

impl<M: Message> WriteField for M {
    fn each(&self, show: &mut dyn FnMut(Item<'_>)) {
        show(Item::Message(self));
    }
}

impl<M: Message> ReadField for M {
    fn take(&mut self, name: &'static str, value: Value<'_>) -> Result<(), WireError> {
        merge(self, bytes(name, value)?)
    }

    fn message_mut(&mut self) -> Option<&mut dyn Message> {
        Some(self)
    }
}

impl<M: Message + Default> WriteField for Option<M> {
    fn each(&self, show: &mut dyn FnMut(Item<'_>)) {
        self.iter().for_each(|message| show(Item::Message(message)));
    }
}

impl<M: Message + Default> ReadField for Option<M> {
    fn take(&mut self, name: &'static str, value: Value<'_>) -> Result<(), WireError> {
        merge(self.get_or_insert_default(), bytes(name, value)?)
    }

    fn message_mut(&mut self) -> Option<&mut dyn Message> {
        Some(self.get_or_insert_default())
    }
}

impl<M: Message + Default> WriteField for Vec<M> {
    fn each(&self, show: &mut dyn FnMut(Item<'_>)) {
        self.iter().for_each(|message| show(Item::Message(message)));
    }

    fn is_list(&self) -> bool {
        true
    }
}

impl<M: Message + Default> ReadField for Vec<M> {
    fn take(&mut self, name: &'static str, value: Value<'_>) -> Result<(), WireError> {
        self.push(decode(bytes(name, value)?)?);
        Ok(())
    }

    fn message_mut(&mut self) -> Option<&mut dyn Message> {
        self.push(M::default());
        self.last_mut().map(|message| message as &mut dyn Message)
    }
}

/// A value that's written even if it's zero, because it's one of several (`oneof`).
pub(crate) struct Given<'a>(pub Item<'a>);

impl WriteField for Given<'_> {
    fn each(&self, show: &mut dyn FnMut(Item<'_>)) {
        show(self.0);
    }
}
