//! Inspects the static site that contains an article, to find the files that it publishes and the generator that builds
//! it.

use std::path::{Path, PathBuf};

/// Generators publish the content of these folders unchanged.
const STATIC_FOLDERS: [&str; 2] = ["public", "static"];
/// The configuration of Docusaurus, which reads Markdown files as MDX.
const DOCUSAURUS: [&str; 2] = ["docusaurus.config.js", "docusaurus.config.ts"];
/// The configuration of generators that publish no file from beside an article, and their static folder.
const BUNDLERS: [(&str, &str); 4] = [
    (".vitepress", "public"),
    ("astro.config.mjs", "public"),
    (DOCUSAURUS[0], "static"),
    (DOCUSAURUS[1], "static"),
];
/// The configuration of generators that publish `page.md` as `page/`.
const FOLDER_GENERATORS: [&str; 3] = ["mkdocs.yml", "hugo.toml", "hugo.yaml"];
/// Source folders that are no part of a page's URL.
const CONTENT_FOLDERS: [&str; 3] = ["src/content/docs", "src/pages", "content"];

const MARKDOWN_EXTENSIONS: [&str; 4] = ["md", "markdown", "qmd", "rmd"];

/// The language of an article, which decides how its tags are read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Markup {
    Markdown,
    /// An element may close itself, and indentation makes no code sample.
    Mdx,
    Html,
}

pub(super) struct Site<'a> {
    /// The article's folder.
    folder: PathBuf,
    /// The article's file name without its extension.
    name: String,
    /// Whether the site publishes the article as a folder of that name.
    is_own_folder: bool,
    pub(super) markup: Markup,
    /// The folder that the site serves as `/`.
    root: Option<&'a Path>,
}

impl<'a> Site<'a> {
    pub(super) fn of(article: &Path, root: Option<&'a Path>) -> Site<'a> {
        let mut folder = std::path::absolute(article).unwrap_or_else(|_| article.to_owned());
        folder.pop();
        let name = article.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        let is_index = ["index", "_index", "README"].contains(&name.as_str());
        let extension = article.extension().unwrap_or_default().to_string_lossy().to_lowercase();
        let mut site = Site { folder, name, is_own_folder: false, markup: Markup::Html, root };
        let is_markdown = MARKDOWN_EXTENSIONS.contains(&extension.as_str());
        let is_docusaurus = DOCUSAURUS.iter().any(|it| site.has(it));
        if extension == "mdx" || is_markdown && is_docusaurus {
            site.markup = Markup::Mdx;
        } else if is_markdown {
            site.markup = Markup::Markdown;
        }
        site.is_own_folder = !is_index && FOLDER_GENERATORS.iter().any(|it| site.has(it));
        site
    }

    /// The file that the page gets for `src=source`.
    pub(super) fn find(&self, source: &str) -> Result<PathBuf, String> {
        if source.contains("://") || source.starts_with("//") {
            return Err(format!("{source}: nothing is downloaded; use a path without a host"));
        }
        let paths = match (source.strip_prefix('/'), self.root) {
            (None, _) => self
                .published_folders()
                .iter()
                .map(|it| it.join(source.trim_start_matches("./")))
                .collect(),
            (Some(rest), Some(root)) => vec![root.join(rest)],
            (Some(_), None) => return Err(format!("{source}: name the site's folder with --root")),
        };
        paths.iter().find(|path| path.is_file()).cloned().ok_or_else(|| {
            let tried: Vec<_> = paths.iter().map(|path| path.to_string_lossy()).collect();
            format!("{source} was not found; tried {}", tried.join(", "))
        })
    }

    /// The file of the image that the article's page gets for `source`. It need not exist.
    pub(super) fn image_path(&self, source: &str) -> Result<PathBuf, String> {
        if source.contains(':') || source.starts_with("//") {
            return Err(format!("{source}: a still has to be a file of this site"));
        }
        match source.strip_prefix('/') {
            Some(rest) => {
                let root = self.root.map(Path::to_owned).or_else(|| self.static_folder());
                Ok(root.ok_or(format!("{source}: name the site's folder with --root"))?.join(rest))
            }
            None if self.is_own_folder => match source.strip_prefix("../") {
                Some(rest) => Ok(self.folder.join(rest)),
                None => Ok(self.folder.join(&self.name).join(source)),
            },
            None => Ok(self
                .find(source)
                .unwrap_or_else(|_| self.folder.join(source.trim_start_matches("./")))),
        }
    }

    /// An unused `src` for a new still, at a place that the site publishes.
    pub(super) fn new_image(&self, taken: &[String]) -> String {
        let is_bundled = self.static_folder().is_some() && !self.has(".vitepress");
        let beside = if self.is_own_folder { "../" } else { "./" };
        let folder = if self.root.is_some() || is_bundled { "/" } else { beside };
        let is_plain = |it: char| it.is_alphanumeric() || it == '-' || it == '_';
        let name = self.name.replace(|it| !is_plain(it), "-");
        let is_free =
            |it: &String| !taken.contains(it) && !self.image_path(it).is_ok_and(|it| it.exists());
        (1..u32::MAX)
            .map(|number| format!("{folder}{name}-{number}.svg"))
            .find(is_free)
            .unwrap_or_default()
    }

    /// The folder that a generator with a bundler publishes unchanged.
    fn static_folder(&self) -> Option<PathBuf> {
        let mut all = self.folder.ancestors().flat_map(|top| BUNDLERS.map(|it| (top, it)));
        all.find(|(top, (name, _))| top.join(name).exists()).map(|(top, (_, it))| top.join(it))
    }

    /// The error if readers will not get the file at `path`.
    pub(super) fn unpublished_error(&self, source: &str, path: &Path) -> Option<String> {
        let (_, folder) = BUNDLERS.iter().find(|(name, _)| self.has(name))?;
        let copies = self.published_folders().into_iter().filter(|it| it.join(source).is_file());
        (path == self.folder.join(source) && copies.count() == 1).then(|| {
            format!("this site does not publish {source}: move it into {folder}/, or print it in a file= block")
        })
    }

    pub(super) fn is_jekyll(&self) -> bool {
        self.has("_config.yml") || self.has("_config.yaml") || self.has("_posts")
    }

    /// Whether the article's folder, or a folder above it, contains `name`.
    fn has(&self, name: &str) -> bool {
        self.folder.ancestors().any(|folder| folder.join(name).exists())
    }

    /// The folders whose files may be published beside the article.
    fn published_folders(&self) -> Vec<PathBuf> {
        let mut folders = vec![self.folder.clone()];
        for top in self.folder.ancestors() {
            let Ok(below) = self.folder.strip_prefix(top) else { continue };
            let below =
                CONTENT_FOLDERS.iter().find_map(|it| below.strip_prefix(it).ok()).unwrap_or(below);
            let is_beside =
                |root: &&Path| root.join("..").canonicalize().ok() == top.canonicalize().ok();
            let root = self.root.filter(is_beside).map(Path::to_owned);
            let roots = STATIC_FOLDERS.map(|name| top.join(name)).into_iter().chain(root);
            folders.extend(roots.filter(|it| it.is_dir()).map(|it| it.join(below)));
        }
        folders.dedup();
        folders
    }
}
