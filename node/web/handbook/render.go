package handbook

import (
	"bytes"
	"cmp"
	"context"
	"embed"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/text"

	"serasi/node/web/i18n"
)

//go:embed id en pictures
var files embed.FS

// A Place is the page on which a task is shown.
type Place struct {
	Link  func(task string) string // the address of another task from here
	Depth int                      // how many levels of headings stand above the task's title
}

var (
	// named finds a word of the pages, as it is typed or as go generate leaves it.
	named       = regexp.MustCompile(`\{\{([^{}]+)\}\}|\*\*[^*\n]+\*\*<!--(.+?)-->`)
	punctuation = regexp.MustCompile(`[[:punct:]]`)
)

// source is the Markdown of a task in the language of ctx, without its title.
func source(ctx context.Context, task string) (title, rest string, err error) {
	raw, err := files.ReadFile(string(i18n.Lang(ctx).Base()) + "/" + task + ".md")
	first, rest, _ := strings.Cut(i18n.Lang(ctx).NameUnit(string(raw)), "\n")
	return strings.TrimPrefix(first, "# "), rest, err
}

// Title returns the title of a task in the language of ctx, or "" if there is no such task.
func Title(ctx context.Context, task string) string {
	title, _, _ := source(ctx, task) // a missing file has no title
	return title
}

// HTML returns a task without its title, in the language of ctx. It holds only the program's own text.
func HTML(ctx context.Context, task string, at Place) (string, error) {
	_, rest, err := source(ctx, task)
	if err != nil {
		return "", fmt.Errorf("handbook: %w", err)
	}
	src := []byte(named.ReplaceAllStringFunc(rest, func(mark string) string {
		m := named.FindStringSubmatch(mark)
		return "**" + punctuation.ReplaceAllString(i18n.T(ctx, cmp.Or(m[1], m[2])), `\$0`) + "**"
	}))
	markdown := goldmark.New(goldmark.WithExtensions(extension.Table))
	tree := markdown.Parser().Parse(text.NewReader(src))
	var out bytes.Buffer
	if err = ast.Walk(tree, at.adapt); err == nil {
		err = markdown.Renderer().Render(&out, src, tree)
	}
	if err != nil {
		return "", fmt.Errorf("handbook: %s: %w", task, err)
	}
	return out.String(), nil
}

// adapt turns what points to a file of the repository into an address of the node.
func (at Place) adapt(n ast.Node, entering bool) (ast.WalkStatus, error) {
	if !entering {
		return ast.WalkContinue, nil
	}
	switch n := n.(type) {
	case *ast.Heading:
		n.Level += at.Depth
	case *ast.Link:
		n.Destination = []byte(at.Link(strings.TrimSuffix(string(n.Destination), ".md")))
	case *ast.Image:
		p, err := pictureAt(strings.TrimPrefix(string(n.Destination), "../"))
		if err != nil {
			return ast.WalkStop, err
		}
		n.Destination = []byte(p.address)
		n.SetAttributeString("width", strconv.Itoa(p.width))
		n.SetAttributeString("height", strconv.Itoa(p.height))
		n.SetAttributeString("loading", "lazy")
	}
	return ast.WalkContinue, nil
}
