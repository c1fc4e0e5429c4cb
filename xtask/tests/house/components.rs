//! Checks that no component of the page gives Yew a text node, which a translator would replace.

use crate::source::sources;
use syn::{Block, Expr, Stmt, visit::Visit};

/// The components of a file, each with whether all its results are translatable.
#[derive(Default)]
struct Components(Vec<bool>);

impl Visit<'_> for Components {
    fn visit_item_fn(&mut self, function: &syn::ItemFn) {
        if function.attrs.iter().any(|it| it.path().is_ident("component")) {
            self.0.push(is_translatable(&function.block));
        }
    }

    fn visit_impl_item_fn(&mut self, method: &syn::ImplItemFn) {
        // `Component::view` is the only one that isn't public
        if method.sig.ident == "view" && matches!(method.vis, syn::Visibility::Inherited) {
            self.0.push(is_translatable(&method.block));
        }
    }
}

/// The values of a function's `return`s.
struct Returned<'a>(Vec<&'a Expr>);

impl<'a> Visit<'a> for Returned<'a> {
    fn visit_expr_return(&mut self, it: &'a syn::ExprReturn) {
        self.0.extend(it.expr.as_deref());
    }

    fn visit_expr_closure(&mut self, _: &'a syn::ExprClosure) {}
}

fn is_translatable(body: &Block) -> bool {
    let Some(Stmt::Expr(last, None)) = body.stmts.last() else { return false };
    let mut results = Returned(vec![last]);
    results.visit_block(body);

    results.0.iter().all(|result| {
        let Expr::Call(call) = result else { return false };
        let Expr::Path(function) = &*call.func else { return false };
        function.path.segments.iter().any(|it| it.ident == "translatable" || it.ident == "default")
    })
}

#[test]
fn every_component_returns_translatable_markup() {
    let mut count = 0;
    for file in sources("web/src/") {
        let mut components = Components::default();
        components.visit_file(&syn::parse_file(&file.source.text).expect("it compiles"));
        assert!(!components.0.contains(&false), "{}: use ui::translatable", file.source.name);
        count += components.0.len();
    }
    assert!(count > 20, "only {count} components were found");
}
