package ui_test

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/a-h/templ"

	"serasi/node/domain"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
	"serasi/testdata/sourcefiles"
)

// with is what braces are in a template: it gives a component its children.
func with(parent templ.Component, children ...templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return parent.Render(templ.WithChildren(ctx, templ.Join(children...)), w)
	})
}

func render(t *testing.T, c templ.Component) string {
	t.Helper()
	books, err := i18n.Open(time.UTC)
	if err != nil {
		t.Fatal(err)
	}
	html, err := templ.ToGoHTML(i18n.WithNow(i18n.With(t.Context(), books[domain.Indonesian]), noon), c)
	if err != nil {
		t.Fatal(err)
	}
	return string(html)
}

// readFiles returns the content of the files that match a pattern, by their paths.
func readFiles(t *testing.T, patterns ...string) map[string]string {
	t.Helper()
	files := map[string]string{}
	for _, path := range sourcefiles.Matching(t, patterns...) {
		content, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		files[path] = string(content)
	}
	return files
}

const examplesFile = "examples_test.go"

func TestEveryComponentHasAnExample(t *testing.T) {
	files := readFiles(t, "*.go")
	component := regexp.MustCompile(`(?m)^func ([A-Z]\w*).* templ\.Component \{`)
	for path, code := range files {
		for _, m := range component.FindAllStringSubmatch(code, -1) {
			if m[1] != "Page" && !strings.Contains(files[examplesFile], "ui."+m[1]+"(") { // Page frames the gallery
				t.Errorf("%s: %s has no example in %s", path, m[1], examplesFile)
			}
		}
	}
}

// TestGallery draws each example above its code. make parts sets PARTS to keep the page.
func TestGallery(t *testing.T) {
	source := readFiles(t, examplesFile)[examplesFile]
	var groups []templ.Component
	for _, e := range examples(ui.NewForm(nil)) {
		_, code, found := strings.Cut(source, `show("`+e.title+"\",\n")
		if !found {
			t.Errorf("the code of %q does not begin in a line of its own", e.title)
		}
		code, _, _ = strings.Cut(code, "\n\t\t),")
		code = strings.NewReplacer("\n\t\t\t", "\n", "\t", "  ").Replace("\n" + code)
		listing := with(ui.Fold("Code", ui.FoldProps{}), templ.Raw("<pre>"+templ.EscapeString(code)+"</pre>"))
		groups = append(groups, with(ui.Group(e.title, ui.GroupProps{}), e.drawn, listing))
	}
	frame := ui.Page(ui.PageProps{Title: "The parts of SERASI", Style: "app.css", Script: "app.js"})
	files := map[string]string{"index.html": render(t, with(frame, groups...))}
	folder := os.Getenv("PARTS")
	if folder == "" {
		return
	}
	for path, content := range readFiles(t, "../static/app.*s") {
		files["app"+filepath.Ext(path)] = content
	}
	for _, content := range readFiles(t, "../static/app-*.css") {
		files["app.css"] += content
	}
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}
