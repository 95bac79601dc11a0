package ui_test

import (
	"maps"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestNoPageNamesAClass(t *testing.T) {
	look := regexp.MustCompile(`.*\s(class|style)=.*`)
	for path, template := range readFiles(t, "../**/*.templ") {
		if filepath.Base(filepath.Dir(path)) == "ui" {
			continue
		}
		for _, line := range look.FindAllString(template, -1) {
			t.Errorf("%s has a look of its own; make it a component: %s", path, strings.TrimSpace(line))
		}
	}
}

var (
	cssComment   = regexp.MustCompile(`(?s)/\*.*?\*/`)
	cssToken     = regexp.MustCompile(`var\((--[\w-]+)\)`)
	paintedValue = regexp.MustCompile(`[{;]\s*(?:--|[a-z-]*(?:color|background|border|outline|fill|stroke|shadow))[\w-]*:([^;}]*)`)
	// colourless is all that such a value may hold. Canvas and Highlight are the reader's own colours.
	colourless = regexp.MustCompile(`(?i)var\(--[\w-]+\)|[\d.]+(px|r?em|%)?|[-\s,()]|!important|currentcolor|transparent|inherit|` +
		`none|solid|dashed|dotted|double|inset|round|collapse|exact|(radial|linear)-gradient|Canvas(Text)?|Highlight`)
)

func namedColours(css string) (found []string) {
	for _, m := range paintedValue.FindAllStringSubmatch(cssComment.ReplaceAllString(css, ""), -1) {
		if colourless.ReplaceAllString(m[1], "") != "" {
			found = append(found, m[0])
		}
	}
	return found
}

func TestOnlyTheTokensNameColours(t *testing.T) {
	if found := namedColours("a { color: #000; border: 1px solid tan; fill: rgb(0 0 0); stroke: var(--ink) }"); len(found) != 3 {
		t.Errorf("of three colours, these are noticed: %q", found)
	}
	const tokensFile = "../assets/0-tokens.css"
	sheets := readFiles(t, "../assets/*.css", "../assets/parts/*.css")
	for path, css := range sheets {
		if found := namedColours(css); path != tokensFile && len(found) > 0 {
			t.Errorf("%s names colours: %q", path, found)
		}
		for _, m := range cssToken.FindAllStringSubmatch(css, -1) {
			if !strings.Contains(sheets[tokensFile], m[1]+":") {
				t.Errorf("%s: there is no token %s", path, m[1])
			}
		}
	}
}

func TestEveryStyledClassIsDrawn(t *testing.T) {
	sources := readFiles(t, "*.templ")
	maps.Copy(sources, readFiles(t, "../assets/*.js", "../assets/parts/*.js", "../assets/field/*.js"))
	drawn := map[string]bool{}
	literal := regexp.MustCompile(`["']([\w -]+)["']`)
	for _, source := range sources {
		for _, m := range literal.FindAllStringSubmatch(source, -1) {
			for word := range strings.FieldsSeq(m[1]) {
				drawn[word] = true
			}
		}
	}
	class, address := regexp.MustCompile(`\.(([a-z]+-)?[a-z][\w-]*)`), regexp.MustCompile(`url\([^)]*\)`)
	for path, css := range readFiles(t, "../assets/[^0]*.css", "../assets/parts/*.css") {
		css = address.ReplaceAllString(css, "") // the ending of a file is no class
		for _, m := range class.FindAllStringSubmatch(cssComment.ReplaceAllString(css, ""), -1) {
			if !drawn[m[1]] && !drawn[m[2]] { // "tag-" + kind draws .tag-bad
				t.Errorf("%s: no component draws %s", path, m[0])
			}
		}
	}
}

func TestPartsAndTheirFilesMatch(t *testing.T) {
	used, present := map[string]bool{}, map[string]bool{}
	call := regexp.MustCompile(`@uses\("([^"]+)"\)`)
	for _, source := range readFiles(t, "*.templ") {
		for _, m := range call.FindAllStringSubmatch(source, -1) {
			used[m[1]] = true
		}
	}
	for path := range readFiles(t, "../assets/parts/*") {
		present[strings.TrimSuffix(filepath.Base(path), filepath.Ext(path))] = true
	}
	if !maps.Equal(used, present) {
		t.Errorf("components use %v, but assets/parts has %v", used, present)
	}
}
