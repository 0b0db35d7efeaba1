# Run docs/site/build, which prepares docs_dir. hooks.py adds the pages and the navigation.
site_name: Quoin
docs_dir: ../../target/site-build/static
site_dir: ../../target/site
use_directory_urls: false
hooks: [hooks.py, search.py]
extra_css: [style.css]

strict: true
validation:
  absolute_links: warn
  anchors: warn
  unrecognized_links: warn
  omitted_files: ignore

plugins:
  - search:
      # Splits at punctuation, as query.js does. Stop words stay, because messages such as "no leader" need them.
      separator: '&\w+;|[^\w&*]+'
      pipeline: []

theme:
  name: material
  font: false
  palette:
    primary: blue grey
  features: [content.code.copy, navigation.footer]

markdown_extensions:
  - sane_lists
  - toc:
      permalink: true
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format
