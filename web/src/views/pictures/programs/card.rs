//! A client's card: who it is, what it believes or did last, and its command or its lines of Go.

use super::{
    Canvas, Target, id, program_name,
    wordings::{cut, seconds, statement},
};
use engine::{
    base::Time,
    etcd::etcdctl::example::{Example, Side},
    lab::script::TERMINAL,
};
use figures::{
    scene::{Anchor, Element, Font, Hue, Layer, Rect, Shape, Style, Text, Tone},
    text::Span,
};
use model::{
    present::pictures::programs::{Card, ProgramView, code},
    text::Words,
};

/// The strip below a card in which one program's cable runs.
pub(super) struct Socket<'a> {
    pub program: &'a ProgramView,
    pub column: Rect,
    pub is_yours: bool,
}

pub(super) fn version_name(words: Words, example: Example) -> String {
    words.programs.program(&example.side_name().to_ascii_uppercase())
}

impl<'a> Canvas<'a> {
    pub(super) fn cards(&mut self) -> Vec<Socket<'a>> {
        let mut sockets = Vec::new();
        for (card, rect) in self.view.cards.iter().zip(&self.layout.cards) {
            let is_yours =
                card.programs[0].id.client == TERMINAL && card.programs[0].belief.is_none();
            self.card(card, *rect, is_yours);
            sockets.extend(card.programs.iter().enumerate().map(|(at, program)| Socket {
                program,
                column: rect.column(at, card.programs.len()),
                is_yours,
            }));
        }
        self.hidden_programs();
        sockets
    }

    /// Counts the programs that have no card.
    fn hidden_programs(&mut self) {
        let count = self.view.hidden.len();
        if count == 0 {
            return;
        }
        let (theme, name) = (self.theme, self.words.programs.more_clients(count));
        let text = Text::words(&name).tone(Tone::Hue);
        let id = id(Layer::Elements, "hidden programs");
        let chip = theme.chip(id, text, Style::Clear, self.layout.hidden, Anchor::End);
        self.button(chip.hue(Hue::You), name, Target::HiddenPrograms);
    }

    fn card(&mut self, card: &Card, rect: Rect, is_yours: bool) {
        let (layout, first) = (self.layout, &card.programs[0]);
        let name = match card.version {
            Some(example) => format!("{} {}", example.recipe.name(), example.side_name()),
            None => program_name(first.id),
        };
        let is_single = card.programs.len() == 1;
        let is_wrong = is_single && first.is_wrong();
        let (style, hue) = match (is_wrong, is_yours) {
            (true, _) => (Style::Soft, Hue::Alarm),
            (false, true) => (Style::Outlined, Hue::You),
            (false, false) => (Style::Card, Hue::Ink),
        };
        let sheet = self.sheet(&name, rect, style).hue(hue);

        let mut body = rect.shrink_x(layout.inset);
        body.take_top(layout.padding);
        let title = body.take_top(layout.title_height);
        let beliefs = body.take_top(layout.beliefs_height(card, rect.width()));
        let title_text = match (&card.name, card.version) {
            (_, Some(example)) => vec![Text::words(version_name(*self.words, example))],
            (Some(name), None) => cut(name).map(Text::literal).collect(),
            (None, None) => vec![Text::literal(format!("c{}", first.id.client))],
        };
        let title_text = title_text.into_iter().map(Text::bold);
        let place =
            self.label(layout.title, format!("{name} title"), title_text, title, Anchor::Start);

        if is_single {
            self.button(
                sheet,
                self.words.stage.actions(&format!("c{}", first.id.client)),
                Target::Program(first.id),
            );
            let line = Rect { left: place.right + self.theme.padding, ..title };
            let has_name = card.version.is_some() || card.name.is_some();
            self.status(first, line, has_name, is_yours);
            self.belief(first, beliefs);
        } else {
            self.scene.add(sheet);
            self.copies(card, beliefs, layout.is_stacked(card, rect.width()));
        }

        body.take_bottom(layout.padding);
        self.code(card, &name, rect.width(), body, is_wrong);
    }

    /// Draws each copy of a version in a box of its own.
    fn copies(&mut self, card: &Card, frame: Rect, is_stacked: bool) {
        let (theme, count) = (self.theme, card.programs.len());
        let frame = frame.shrink_x(-theme.gap);
        for (at, program) in card.programs.iter().enumerate() {
            let mut rect = if is_stacked { frame.row(at, count) } else { frame.column(at, count) };
            rect.take_bottom(theme.gap);
            if !is_stacked && at + 1 < count {
                rect.take_right(theme.gap);
            }
            let style = if program.is_wrong() { Style::Soft } else { Style::Card };
            let id = id(Layer::Frames, program_name(program.id));
            let ground = Element::new(id, rect, Shape::Box(theme.radius), style).hue(Hue::Alarm);
            let name = self.words.stage.actions(&format!("c{}", program.id.client));
            self.button(ground, name, Target::Program(program.id));

            let mut body = rect.shrink_x(theme.gap);
            self.status(program, body.take_top(theme.line_height + theme.stroke), true, false);
            self.belief(program, body);
        }
    }

    /// Writes a program's client and what hinders it, and at the other end how it's doing.
    fn status(
        &mut self,
        program: &ProgramView,
        mut line: Rect,
        names_client: bool,
        is_yours: bool,
    ) {
        let (text, name) = (&self.words.programs, program_name(program.id));
        let client = if names_client { format!("c{}", program.id.client) } else { String::new() };
        let client = Text::literal(client).tone(Tone::Muted);
        let fault = if program.is_paused {
            Text::words(text.frozen).bold()
        } else if program.slower > Time(0) {
            Text::words(text.slower(Span(program.slower)))
        } else {
            Text::default()
        };
        let wordings = [client.clone() + fault.clone(), fault, client];
        let place = self.label(self.theme, format!("{name} client"), wordings, line, Anchor::Start);
        line.left = place.right + self.theme.padding;

        let note =
            program.belief.as_ref().map(|it| self.words.engine(&it.note)).unwrap_or_default();
        let wordings: Vec<Text> = if program.is_wrong() {
            let long = program.wrong_for.map(|span| text.wrong_for(&seconds(span)));
            let wordings = long.into_iter().chain([text.wrong.into()]);
            wordings.map(|it| Text::words(it).tone(Tone::Alarm)).collect()
        } else if is_yours {
            vec![Text::note(text.you)]
        } else {
            // an error ends with its reason
            vec![Text::note(note.rsplit(": ").next().unwrap_or_default())]
        };
        self.label(self.theme, format!("{name} status"), wordings, line, Anchor::End);
    }

    /// Writes the large line, in the largest type in which it fits.
    fn belief(&mut self, program: &ProgramView, frame: Rect) {
        let sentence = statement(*self.words, program, |key| self.short_key(key));
        let tone = if program.is_wrong() { Tone::Alarm } else { Tone::Ink };
        let styled = |line: String| Text::words(line).bold().tone(tone);
        let name = format!("{} belief", program_name(program.id));

        let themes = [self.layout.large, self.layout.title, self.theme.heading(), self.theme];
        let fitting = themes.into_iter().find(|theme| {
            theme.line_height <= frame.height()
                && theme.width(&styled(sentence.clone())) <= frame.width()
        });
        let theme = fitting.unwrap_or(self.theme);
        let mut lines = theme.wrap_in(Font::BoldWord, &sentence, frame.width() + theme.type_size);
        let room = (frame.height() / theme.line_height).max(1) as usize;
        if fitting.is_some() || room == 1 {
            lines = vec![sentence];
        } else if lines.len() > room {
            let rest = lines.split_off(room - 1).join(" ");
            lines.push(rest);
        }

        let mut block = frame.with_height(theme.line_height * lines.len() as i32);
        for (at, line) in lines.iter().enumerate() {
            let frame = block.take_top(theme.line_height);
            self.label(theme, format!("{name} {at}"), cut(line).map(styled), frame, Anchor::Start);
        }
    }

    /// Returns the wordings of each line in which a version differs from the other one, or else of the small line.
    fn code_lines(&self, card: &Card, example: Option<Example>, card_width: i32) -> Vec<Vec<Text>> {
        let program = &card.programs[0];
        let mut lines: Vec<Vec<Text>> = Vec::new();
        for line in self.layout.code_lines(card, card_width) {
            // SVG would drop ordinary spaces at the start
            let text = Text::mono(line.text.replace("  ", "\u{a0}\u{a0}"));
            lines.push(vec![text.tone(if line.differs { Tone::Ink } else { Tone::Muted })]);
        }
        if lines.is_empty() {
            let current = example.zip(program.belief.as_ref());
            lines.push(match current.and_then(|(example, it)| code::line_with(example, it.code)) {
                Some(line) => cut(line).map(|it| Text::mono(it).tone(Tone::Muted)).collect(),
                None => self.small_line(program),
            });
        }
        lines
    }

    /// Returns the same in plain words.
    fn plain_lines(&self, example: Example, width: i32) -> Vec<Vec<Text>> {
        let text = &self.words.programs;
        let (wrong, right) = text.behaviour(example.recipe);
        let sentence = match example.side {
            Side::Caller => text.caller,
            Side::A | Side::B if example.is_wrong() => wrong,
            Side::A | Side::B => right,
        };
        let lines = self.theme.wrap_in(Font::Word, sentence, width).into_iter();
        lines.map(|line| cut(&line).map(Text::words).collect()).collect()
    }

    /// Draws the box below a card's belief.
    fn code(&mut self, card: &Card, name: &str, card_width: i32, frame: Rect, is_on_red: bool) {
        let (theme, program) = (self.theme, &card.programs[0]);
        if program.command.is_empty() {
            return;
        }
        let example = program.belief.as_ref().and_then(|belief| belief.example);
        let lines = match example.filter(|_| self.view.omitted.details) {
            Some(example) => self.plain_lines(example, frame.width()),
            None => self.code_lines(card, example, card_width),
        };

        let height = self.layout.code_height(lines.len());
        let bottom = if card.version.is_some() { frame.bottom } else { frame.top + height };
        let rect = Rect { bottom, ..frame }.shrink_x(-theme.gap);
        let style = if is_on_red { Style::Sheet } else { Style::Folded };
        let mut ground = Element::new(
            id(Layer::Frames, format!("{name} code")),
            rect,
            Shape::Box(theme.radius),
            style,
        );
        let mut block = rect.shrink_x(theme.padding);
        block.take_top((height - theme.line_height * lines.len() as i32) / 2);
        for wordings in lines {
            let line = block.take_top(theme.line_height);
            ground = theme.write(
                ground,
                &theme.fit(wordings, line.width() + theme.gap),
                line,
                Anchor::Start,
            );
        }
        match example {
            Some(example) => {
                self.button(ground, self.words.programs.whole_code, Target::Code(example))
            }
            None => self.scene.add(ground),
        }
    }
}
