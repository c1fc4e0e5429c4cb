//! Protobuf messages, each declared once with `messages!`: the number, name and type of its fields. The bytes, the JSON that Go
//! writes and protobuf's text format follow from that.

use super::base64;
use super::json::{Object, quote};
use super::wire::{self, Fields, Value, WireError};

pub(crate) use super::message_fields::enumerations;
pub(crate) use super::message_fields::{Given, bytes, number};

/// A value with numbered fields.
pub trait Message {
    /// Shows all fields, ascending by number.
    fn each_field(&self, show: &mut dyn FnMut(Field<'_>));

    /// Returns the name of the field with this number, and the place for its value.
    fn field_mut(&mut self, number: u32) -> Option<(&'static str, &mut dyn ReadField)>;

    /// Returns the number of the field with this name.
    fn number_of(&self, name: &str) -> Option<u32>;

    /// Returns Go's name of the field that holds this value, if it's one of several (`oneof`).
    fn union(&self) -> Option<&'static str> {
        None
    }

    /// Returns true if zeros are written, too, as gogo-protobuf does for the fields of proto2 that can't be null.
    fn writes_zeros(&self) -> bool {
        false
    }
}

/// A field of a message.
pub struct Field<'a> {
    /// 0 if the field isn't in the bytes of the message.
    pub number: u32,
    /// The name in etcd's `.proto` files.
    pub name: &'static str,
    /// For an enumeration: the names of its numbers, from 0 on.
    pub words: &'static [&'static str],
    pub value: &'a dyn WriteField,
}

/// A field that can be written.
pub trait WriteField {
    /// Shows the content: nothing if it's zero or empty, and each item of a list.
    fn each(&self, show: &mut dyn FnMut(Item<'_>));

    /// Does the same, but also shows a zero.
    fn each_with_zeros(&self, show: &mut dyn FnMut(Item<'_>)) {
        self.each(show);
    }

    /// Returns true if the field may hold several values.
    fn is_list(&self) -> bool {
        false
    }
}

/// A field that can be read.
pub trait ReadField {
    /// Stores a value that was read. A list appends it.
    ///
    /// # Errors
    /// [`WireError`] if the field `name` holds something else.
    fn take(&mut self, name: &'static str, value: Value<'_>) -> Result<(), WireError>;

    /// Returns the message to read into, if the field holds one. A list adds a new message for this.
    fn message_mut(&mut self) -> Option<&mut dyn Message> {
        None
    }
}

/// One value.
#[derive(Clone, Copy)]
pub enum Item<'a> {
    Unsigned(u64),
    Signed(i64),
    Flag(bool),
    Bytes(&'a [u8]),
    Text(&'a str),
    Message(&'a dyn Message),
}

/// Declares messages as etcd's `.proto` files do: `1 "ID" id: u64`. The name in quotes is only needed if it differs from the
/// field's own name. The words of an enumeration follow its type. `: proto2` behind the message's name means
/// [`Message::writes_zeros`].
#[doc(hidden)] // only for the live cluster's services
#[macro_export]
macro_rules! messages {
    (@name $field:ident $proto:literal) => { $proto };
    (@name $field:ident) => { stringify!($field) };
    (@proto2) => {
        fn writes_zeros(&self) -> bool {
            true
        }
    };
    ($(
        $(#[$meta:meta])*
        pub struct $message:ident $(: $syntax:ident)? {
            $(
                $(#[$doc:meta])*
                $number:literal $($proto:literal)? $field:ident: $type:ty $(= [$($word:literal)*])?,
            )*
        }
    )*) => { $(
        $(#[$meta])*
        #[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
        pub struct $message {
            $( $(#[$doc])* pub $field: $type, )*
        }

        #[allow(unused_variables, reason = "some messages have no fields")]
        impl $crate::base::encoding::message::Message for $message {
            fn each_field(&self, show: &mut dyn FnMut($crate::base::encoding::message::Field<'_>)) {
                $( show($crate::base::encoding::message::Field {
                    number: $number,
                    name: $crate::base::encoding::message::messages!(@name $field $($proto)?),
                    words: &[$($($word),*)?],
                    value: &self.$field,
                }); )*
            }

            fn field_mut(
                &mut self,
                number: u32,
            ) -> Option<(&'static str, &mut dyn $crate::base::encoding::message::ReadField)> {
                match number {
                    $( $number => {
                        Some(($crate::base::encoding::message::messages!(@name $field $($proto)?), &mut self.$field))
                    } )*
                    _ => None,
                }
            }

            fn number_of(&self, name: &str) -> Option<u32> {
                $( if name == $crate::base::encoding::message::messages!(@name $field $($proto)?) {
                    return Some($number);
                } )*
                None
            }

            $( $crate::base::encoding::message::messages!(@$syntax); )?
        }
    )* };
}

#[doc(hidden)]
pub use messages;

/// Shows what's written of a field.
fn each_item(message: &dyn Message, field: &Field<'_>, show: &mut dyn FnMut(Item<'_>)) {
    match message.writes_zeros() {
        true => field.value.each_with_zeros(show),
        false => field.value.each(show),
    }
}

/// Returns the bytes of a message.
pub fn encode(message: &dyn Message) -> Vec<u8> {
    let mut out = Vec::with_capacity(size(message));
    put(&mut out, message);
    out
}

/// Returns the size of a message in bytes.
pub fn size(message: &dyn Message) -> usize {
    let mut bytes = 0;
    message.each_field(&mut |field| {
        if field.number == 0 {
            return;
        }
        let with_length = |length: usize| wire::varint_size(length as u64) + length;
        let tag = wire::varint_size(u64::from(field.number) << 3);
        each_item(message, &field, &mut |item| {
            bytes += tag
                + match item {
                    Item::Unsigned(n) => wire::varint_size(n),
                    Item::Signed(n) => wire::varint_size(n as u64),
                    Item::Flag(_) => 1,
                    Item::Bytes(bytes) => with_length(bytes.len()),
                    Item::Text(text) => with_length(text.len()),
                    Item::Message(inner) => with_length(size(inner)),
                };
        });
    });
    bytes
}

/// Appends the bytes of a message.
pub(crate) fn put(out: &mut Vec<u8>, message: &dyn Message) {
    message.each_field(&mut |field| {
        let number = field.number;
        if number == 0 {
            return;
        }
        each_item(message, &field, &mut |item| match item {
            Item::Unsigned(n) => wire::put_uint(out, number, n),
            Item::Signed(n) => wire::put_uint(out, number, n as u64),
            Item::Flag(is) => wire::put_uint(out, number, u64::from(is)),
            Item::Bytes(bytes) => wire::put_bytes(out, number, bytes),
            Item::Text(text) => wire::put_bytes(out, number, text.as_bytes()),
            Item::Message(inner) => put_field(out, number, inner),
        });
    });
}

/// Appends a message as the field `number` of another one.
pub(crate) fn put_field(out: &mut Vec<u8>, number: u32, message: &dyn Message) {
    // The length comes first, but is only known afterwards. One byte is usually enough for it.
    wire::put_bytes(out, number, &[]);
    let start = out.len();
    put(out, message);
    let length = out.len() - start;
    if length < 0x80 {
        out[start - 1] = length as u8;
    } else {
        let bytes = out.split_off(start);
        out.pop();
        wire::put_varint(out, length as u64);
        out.extend_from_slice(&bytes);
    }
}

/// Reads bytes into a message. Skips fields that the message doesn't have.
///
/// # Errors
/// [`WireError`] at the first field that can't be read.
pub fn merge(message: &mut dyn Message, bytes: &[u8]) -> Result<(), WireError> {
    for field in Fields::new(bytes) {
        let (number, value) = field?;
        if let Some((name, field)) = message.field_mut(number) {
            field.take(name, value)?;
        }
    }
    Ok(())
}

/// Sets the first fields of a message to these texts. Returns `None` if there's no such field, or if it isn't a text.
pub(crate) fn fill(message: &mut dyn Message, texts: &[&[u8]]) -> Option<()> {
    for (number, text) in (1..).zip(texts) {
        let (name, field) = message.field_mut(number)?;
        field.take(name, Value::Bytes(text)).ok()?;
    }
    Some(())
}

/// Returns the texts in a message, in the order of its fields, without empty ones. The inverse of [`fill`].
pub(crate) fn texts(message: &dyn Message) -> Vec<Vec<u8>> {
    let mut texts = Vec::new();
    message.each_field(&mut |field| {
        field.value.each(&mut |item| match item {
            Item::Text(text) => texts.push(text.as_bytes().to_vec()),
            Item::Bytes(bytes) => texts.push(bytes.to_vec()),
            Item::Unsigned(_) | Item::Signed(_) | Item::Flag(_) | Item::Message(_) => {}
        });
    });
    texts
}

/// Reads a message from its bytes.
///
/// # Errors
/// As [`merge`].
pub fn decode<M: Message + Default>(bytes: &[u8]) -> Result<M, WireError> {
    let mut message = M::default();
    merge(&mut message, bytes)?;
    Ok(message)
}

/// Returns the JSON that Go's `encoding/json` makes of a message.
pub(crate) fn json(message: &dyn Message) -> String {
    let object = json_object(message, |_, item| json_value(item)).finish();
    match message.union() {
        Some(name) => format!("{{\"{name}\":{object}}}"),
        None => object,
    }
}

/// Returns the fields of a message as an object. `write` turns each value into JSON.
pub(crate) fn json_object(message: &dyn Message, write: fn(&Field, Item) -> String) -> Object {
    let mut object = Object::default();
    message.each_field(&mut |field| {
        let mut items = Vec::new();
        each_item(message, &field, &mut |item| items.push(write(&field, item)));
        match field.value.is_list() {
            true => object.list(field.name, &items),
            false => items.iter().for_each(|item| object.raw(field.name, item)),
        }
    });
    object
}

/// Returns one value as Go's `encoding/json` writes it.
pub(crate) fn json_value(item: Item<'_>) -> String {
    match item {
        Item::Unsigned(n) => n.to_string(),
        Item::Signed(n) => n.to_string(),
        Item::Flag(is) => is.to_string(),
        Item::Bytes(bytes) => format!("\"{}\"", base64::STANDARD.encode(bytes)),
        Item::Text(text) => quote(text),
        Item::Message(inner) => json(inner),
    }
}

/// Returns protobuf's text format in one line.
pub(crate) fn text(message: &dyn Message) -> String {
    let mut out = String::new();
    message.each_field(&mut |field| out += &field.text());
    out
}

impl Field<'_> {
    /// Returns the field in protobuf's text format, with a space behind it; empty if there's nothing in it.
    pub fn text(&self) -> String {
        let Field { name, words, .. } = self;
        let mut out = String::new();
        self.value.each(&mut |item| {
            out += &match item {
                Item::Signed(n) => match usize::try_from(n).ok().and_then(|at| words.get(at)) {
                    Some(word) => format!("{name}:{word} "),
                    None => format!("{name}:{n} "),
                },
                Item::Unsigned(n) => format!("{name}:{n} "),
                Item::Flag(is) => format!("{name}:{is} "),
                Item::Bytes(bytes) => format!("{name}:\"{}\" ", escaped(bytes)),
                Item::Text(text) => format!("{name}:\"{}\" ", escaped(text.as_bytes())),
                Item::Message(inner) => format!("{name}:<{}> ", text(inner)),
            };
        });
        out
    }
}

fn escaped(bytes: &[u8]) -> String {
    let one = |byte: &u8| match byte {
        b'\n' => "\\n".to_string(),
        b'\r' => "\\r".into(),
        b'\t' => "\\t".into(),
        b'"' => "\\\"".into(),
        b'\\' => "\\\\".into(),
        0x20..0x7f => char::from(*byte).into(),
        other => format!("\\{other:03o}"),
    };
    bytes.iter().map(one).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    messages! {
        /// A message that begins with two texts.
        pub struct Granted {
            1 user: String,
            2 role: String,
            3 count: i64,
        }
    }

    #[test]
    fn texts_fill_the_first_fields() {
        let mut granted = Granted::default();
        assert_eq!(fill(&mut granted, &[b"ann", b"reader"]), Some(()));
        assert_eq!((&*granted.user, &*granted.role), ("ann", "reader"));
        assert_eq!(texts(&granted), [b"ann".to_vec(), b"reader".to_vec()]);
        assert_eq!(fill(&mut granted, &[b"ann", b"reader", b"3"]), None, "a count isn't a text");
    }
}
