package settings

import (
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Edit returns the text of a settings file with other values for some keys. Comments and all other lines
// stay, unless the file has another form than one setting a line; then it is written anew.
func Edit(file string, text []byte, values map[string]string) ([]byte, error) {
	want, err := Read(Sources{File: file, Text: text, Flags: values})
	if err != nil {
		return nil, err
	}
	lines := strings.Split(strings.TrimRight(string(text), "\r\n"), "\n")
	for _, k := range keys {
		if _, changes := values[k.Name]; !changes {
			continue
		}
		line, err := yaml.Marshal(map[string]any{k.Name: plain(k.at(&want.Settings))})
		if err != nil {
			return nil, err
		}
		lines = withLine(lines, k.Name, strings.TrimSpace(string(line)))
	}
	edited := []byte(strings.TrimLeft(strings.Join(lines, "\n"), "\n") + "\n")
	if got, err := Read(Sources{File: file, Text: edited}); err != nil || got.Settings != want.Settings {
		return want.Text(), nil
	}
	return edited, nil
}

// withLine puts line in the place of the key's present line, or of its commented example, or at the end.
func withLine(lines []string, name, line string) []string {
	for _, before := range []string{`^`, `^#\s*`} {
		if i := slices.IndexFunc(lines, regexp.MustCompile(before+name+`\s*:`).MatchString); i >= 0 {
			lines[i] = line
			return lines
		}
	}
	return append(lines, line)
}

// Get returns the value of a key as Edit takes it. Unlike Reading.Value it hides nothing.
func (s Settings) Get(key string) string {
	k, known := named(key)
	if !known {
		return ""
	}
	return k.at(&s).String()
}
