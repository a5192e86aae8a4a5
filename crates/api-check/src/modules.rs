//! Builds the module tree of all libraries, and resolves imports and paths to their definitions.

use crate::attributes::has_attribute;
use crate::macros;
use std::collections::BTreeMap;
use syn::{Ident, Item, ItemImpl, ItemMacro, Type, UseTree, Visibility};

/// Rust's namespaces, which let a module and a function have the same name.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Namespace {
    Type,
    Value,
    Macro,
}

/// What a path refers to.
#[derive(Clone, PartialEq)]
pub(crate) enum Target {
    Module(usize),
    /// An index into [`Tree::definitions`].
    Definition(usize),
    /// A path outside the workspace, or a generic parameter.
    External(String),
}

/// A type, trait, function, constant or exported macro.
pub(crate) struct Definition {
    pub(crate) name: String,
    pub(crate) module: usize,
    pub(crate) item: Item,
    /// Its `impl` blocks, each with the module that it is in.
    pub(crate) impls: Vec<(usize, ItemImpl)>,
}

impl Definition {
    /// Whether other crates cannot use it. They can use what a private type alias or constant stands for.
    pub(crate) fn is_private(&self) -> bool {
        !matches!(self.item, Item::Type(_) | Item::Const(_))
            && name_of(&self.item).is_some_and(|(_, visibility, _)| !is_public(visibility))
    }
}

#[derive(Clone, PartialEq)]
struct Binding {
    target: Target,
    is_public: bool,
    is_from_glob: bool,
    /// The index of the import that made it.
    origin: Option<usize>,
}

impl Binding {
    fn declared(target: Target, is_public: bool) -> Binding {
        Binding { target, is_public, is_from_glob: false, origin: None }
    }
}

struct Module {
    library: String,
    parent: Option<usize>,
    names: BTreeMap<(String, Namespace), Binding>,
}

struct Import {
    module: usize,
    path: Vec<String>,
    /// None for a glob.
    name: Option<String>,
    is_public: bool,
}

/// The items that can be resolved only once all modules are known.
#[derive(Default)]
struct Pending {
    imports: Vec<Import>,
    impls: Vec<(usize, ItemImpl)>,
    macros: Vec<(usize, ItemMacro)>,
    calls: Vec<(usize, ItemMacro)>,
}

/// All libraries, with their imports resolved.
#[derive(Default)]
pub(crate) struct Tree {
    pub(crate) definitions: Vec<Definition>,
    modules: Vec<Module>,
    roots: BTreeMap<String, usize>,
    /// The library behind each dependency that a manifest renames.
    renames: BTreeMap<String, String>,
}

impl Tree {
    /// Builds the tree from each library's name and items, and the renamed dependencies.
    pub(crate) fn new(
        libraries: Vec<(String, Vec<Item>)>,
        renames: BTreeMap<String, String>,
    ) -> Tree {
        let (mut tree, mut pending) = (Tree { renames, ..Tree::default() }, Pending::default());
        for (name, items) in libraries {
            let root = tree.add_module(name.clone(), None);
            tree.roots.insert(name, root);
            items.into_iter().for_each(|item| tree.add(root, item, &mut pending));
        }
        while let Some((module, call)) = pending.calls.pop() {
            let items = pending.expand(module, &call).unwrap_or_default();
            items.into_iter().for_each(|item| tree.add(module, item, &mut pending));
        }
        // An import can depend on any other, so repeat until none changes a name.
        let imports = || pending.imports.iter().enumerate();
        while 0 < imports().map(|(index, import)| tree.import(index, import)).sum::<usize>() {}
        pending.impls.into_iter().for_each(|(module, block)| tree.attach(module, block));
        tree
    }

    /// Every public path. That of a function or constant ends in `()`, and that of a macro in `!`.
    pub(crate) fn public_paths(&self) -> Vec<(String, Target)> {
        let mut paths = Vec::new();
        let mut queue =
            Vec::from_iter(self.roots.iter().map(|(name, &root)| (name.clone(), vec![root])));
        while let Some((prefix, ancestors)) = queue.pop() {
            let names = self.modules[ancestors[0]].names.iter();
            for ((name, namespace), binding) in names.filter(|(_, binding)| binding.is_public) {
                let path = match namespace {
                    Namespace::Type => format!("{prefix}::{name}"),
                    Namespace::Value => format!("{prefix}::{name}()"),
                    Namespace::Macro => format!("{prefix}::{name}!"),
                };
                match binding.target {
                    Target::Module(inner) if ancestors.contains(&inner) => {}
                    Target::Module(inner) => {
                        queue.push((path, [&[inner], &ancestors[..]].concat()))
                    }
                    Target::Definition(_) | Target::External(_) => {
                        paths.push((path, binding.target.clone()))
                    }
                }
            }
            paths.push((prefix, Target::Module(ancestors[0])));
        }
        paths
    }

    /// The type or trait that a path in a module refers to.
    pub(crate) fn resolve_type(&self, module: usize, path: &syn::Path) -> Option<Target> {
        let names: Vec<String> = path.segments.iter().map(|it| it.ident.to_string()).collect();
        self.resolve(module, &names, Namespace::Type)
    }

    fn resolve(&self, from: usize, path: &[String], namespace: Namespace) -> Option<Target> {
        let (name, prefix) = path.split_last()?;
        let external = |path| (namespace == Namespace::Type).then_some(Target::External(path));
        if prefix.is_empty() {
            let package = self.renames.get(name).unwrap_or(name);
            let library = || self.roots.get(package).map(|root| Target::Module(*root));
            let outer = || external(name.clone()).map(|path| library().unwrap_or(path));
            return self.lookup(from, name, namespace).or_else(outer);
        }
        match self.resolve(from, prefix, Namespace::Type)? {
            Target::Module(module) => self.lookup(module, name, namespace),
            Target::External(prefix) if name == "self" => external(prefix),
            Target::External(prefix) => external(format!("{prefix}::{name}")),
            own @ Target::Definition(_) => (name == "self").then_some(own),
        }
    }

    fn lookup(&self, module: usize, name: &str, namespace: Namespace) -> Option<Target> {
        let Module { library, parent, names } = &self.modules[module];
        match (name, namespace) {
            ("self", Namespace::Type) => Some(Target::Module(module)),
            ("super", Namespace::Type) => parent.map(Target::Module),
            ("crate", Namespace::Type) => Some(Target::Module(self.roots[library])),
            _ => names.get(&(name.to_owned(), namespace)).map(|binding| binding.target.clone()),
        }
    }

    fn add_module(&mut self, library: String, parent: Option<usize>) -> usize {
        self.modules.push(Module { library, parent, names: BTreeMap::new() });
        self.modules.len() - 1
    }

    fn add(&mut self, module: usize, item: Item, pending: &mut Pending) {
        if let Item::Macro(ItemMacro { ident: Some(name), attrs, .. }) = &item
            && has_attribute(attrs, "macro_export")
        {
            let root = self.roots[&self.modules[module].library];
            let target = self.define(module, name.to_string(), item.clone());
            self.bind(root, (name.to_string(), Namespace::Macro), Binding::declared(target, true));
        }
        for generated in macros::generated_items(&item) {
            self.add(module, generated, pending);
        }
        let name =
            name_of(&item).map(|(name, vis, space)| (name.to_string(), is_public(vis), space));
        let Some((name, is_public, namespace)) = name else { return pending.add(module, item) };
        let target = if let Item::Mod(inner) = item {
            let child = self.add_module(self.modules[module].library.clone(), Some(module));
            let items = inner.content.into_iter().flat_map(|(_, items)| items);
            items.for_each(|item| self.add(child, item, pending));
            Target::Module(child)
        } else {
            self.define(module, name.clone(), item)
        };
        self.bind(module, (name, namespace), Binding::declared(target, is_public));
    }

    fn define(&mut self, module: usize, name: String, item: Item) -> Target {
        self.definitions.push(Definition { name, module, item, impls: Vec::new() });
        Target::Definition(self.definitions.len() - 1)
    }

    /// Returns how many names changed.
    fn import(&mut self, index: usize, import: &Import) -> usize {
        let &Import { module, is_public, ref path, ref name } = import;
        let (mut found, origin) = (Vec::new(), Some(index));
        for namespace in [Namespace::Type, Namespace::Value, Namespace::Macro] {
            match (name, self.resolve(module, path, namespace)) {
                (Some(name), Some(target)) => {
                    let is_public = is_public && !self.is_private(module, path, namespace);
                    let binding = Binding { target, is_public, is_from_glob: false, origin };
                    found.push(((name.clone(), namespace), binding));
                }
                (None, Some(Target::Module(source))) => {
                    found.extend(self.modules[source].names.iter().map(|(key, binding)| {
                        let is_public = is_public && binding.is_public;
                        (
                            key.clone(),
                            Binding { is_public, is_from_glob: true, origin, ..binding.clone() },
                        )
                    }));
                }
                _ => {}
            }
        }
        found.into_iter().map(|(key, binding)| usize::from(self.bind(module, key, binding))).sum()
    }

    /// A `pub use` of a function does not export the private module that has the same name.
    fn is_private(&self, from: usize, path: &[String], namespace: Namespace) -> bool {
        let Some((name, prefix)) = path.split_last() else { return false };
        let module = match self.resolve(from, prefix, Namespace::Type) {
            Some(Target::Module(module)) => module,
            Some(Target::Definition(_) | Target::External(_)) => return false,
            None => from,
        };
        self.modules[module].names.get(&(name.clone(), namespace)).is_some_and(|it| !it.is_public)
    }

    /// Returns whether the name changed. A path looks external until the imports that it goes through are resolved.
    fn bind(&mut self, module: usize, key: (String, Namespace), new: Binding) -> bool {
        let rank = |it: &Binding| {
            (!it.is_from_glob, it.is_public, !matches!(it.target, Target::External(_)))
        };
        let names = &mut self.modules[module].names;
        // An import may first find a name from a glob, which another import then shadows.
        let corrects = |old: &Binding| {
            old.origin == new.origin && *old != new && !matches!(new.target, Target::External(_))
        };
        let replaces = names.get(&key).is_none_or(|old| rank(old) < rank(&new) || corrects(old));
        if replaces {
            names.insert(key, new);
        }
        replaces
    }

    /// An `impl` belongs to its type, or else to its trait, or else to the `T` of a trait such as `From<T>`.
    fn attach(&mut self, module: usize, block: ItemImpl) {
        let implemented = block.trait_.as_ref().map(|(_, path, _)| path);
        let argument = implemented.and_then(first_argument).and_then(path_of);
        let paths = [path_of(&block.self_ty), implemented, argument];
        let owner =
            paths.iter().flatten().find_map(|path| match self.resolve_type(module, path)? {
                Target::Definition(owner) => Some(owner),
                Target::Module(_) | Target::External(_) => None,
            });
        if let Some(owner) = owner {
            self.definitions[owner].impls.push((module, block));
        }
    }
}

impl Pending {
    fn add(&mut self, module: usize, item: Item) {
        match item {
            Item::Use(it) => self.add_imports(module, is_public(&it.vis), &[], &it.tree),
            Item::Impl(it) => self.impls.push((module, it)),
            Item::Macro(it) if it.ident.is_some() => self.macros.push((module, it)),
            Item::Macro(it) => self.calls.push((module, it)),
            _ => {}
        }
    }

    fn add_imports(&mut self, module: usize, is_public: bool, prefix: &[String], tree: &UseTree) {
        let with = |name: &Ident| [prefix, &[name.to_string()]].concat();
        let (path, name) = match tree {
            UseTree::Path(it) => {
                return self.add_imports(module, is_public, &with(&it.ident), &it.tree);
            }
            UseTree::Group(it) => {
                return it
                    .items
                    .iter()
                    .for_each(|it| self.add_imports(module, is_public, prefix, it));
            }
            UseTree::Name(it) if it.ident == "self" => (with(&it.ident), prefix.last().cloned()),
            UseTree::Name(it) => (with(&it.ident), Some(it.ident.to_string())),
            UseTree::Rename(it) => (with(&it.ident), Some(it.rename.to_string())),
            UseTree::Glob(_) => (prefix.to_vec(), None),
        };
        self.imports.push(Import { module, path, name, is_public });
    }

    /// None if the macro is not one of the workspace.
    fn expand(&self, module: usize, call: &ItemMacro) -> Option<Vec<Item>> {
        let name = &call.mac.path.segments.last()?.ident;
        let named = self.macros.iter().filter(|(_, it)| it.ident.as_ref() == Some(name));
        let (_, rules) = named.min_by_key(|(home, _)| home.abs_diff(module))?;
        let output = macros::expand(&rules.mac.tokens, &call.mac.tokens);
        let file = output.and_then(|tokens| syn::parse2::<syn::File>(tokens).ok());
        Some(file.unwrap_or_else(|| panic!("cannot expand {name}!")).items)
    }
}

/// Whether it is a plain `pub`.
pub(crate) fn is_public(visibility: &Visibility) -> bool {
    matches!(visibility, Visibility::Public(_))
}

fn name_of(item: &Item) -> Option<(&Ident, &Visibility, Namespace)> {
    Some(match item {
        Item::Mod(it) => (&it.ident, &it.vis, Namespace::Type),
        Item::Struct(it) => (&it.ident, &it.vis, Namespace::Type),
        Item::Enum(it) => (&it.ident, &it.vis, Namespace::Type),
        Item::Trait(it) => (&it.ident, &it.vis, Namespace::Type),
        Item::Type(it) => (&it.ident, &it.vis, Namespace::Type),
        Item::Fn(it) => (&it.sig.ident, &it.vis, Namespace::Value),
        Item::Const(it) => (&it.ident, &it.vis, Namespace::Value),
        Item::Static(it) => (&it.ident, &it.vis, Namespace::Value),
        _ => return None,
    })
}

fn path_of(of: &Type) -> Option<&syn::Path> {
    match of {
        Type::Path(it) => Some(&it.path),
        Type::Reference(it) => path_of(&it.elem),
        _ => None,
    }
}

fn first_argument(path: &syn::Path) -> Option<&Type> {
    let syn::PathArguments::AngleBracketed(list) = &path.segments.last()?.arguments else {
        return None;
    };
    if let syn::GenericArgument::Type(first) = list.args.first()? { Some(first) } else { None }
}
