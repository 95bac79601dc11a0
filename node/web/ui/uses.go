package ui

import (
	"bytes"
	"slices"

	"github.com/a-h/templ"
)

// What people type is escaped, so it never holds these marks.
const usesOpen, usesClose = "<!--uses ", "-->"

// uses makes the page load the style and the script of that name in assets/parts.
func uses(part string) templ.Component { return templ.Raw(usesOpen + part + usesClose) }

// LinkParts adds to the head of a finished page the files that its components use.
// addresses has the address of each file by its name, such as "beds.css".
// joined gives one address for the styles of several parts.
func LinkParts(page []byte, addresses map[string]string, joined func(parts []string) string) []byte {
	pieces := bytes.Split(page, []byte(usesOpen))
	if len(pieces) == 1 {
		return page
	}
	var parts []string
	for i := 1; i < len(pieces); i++ {
		part, rest, _ := bytes.Cut(pieces[i], []byte(usesClose))
		parts, pieces[i] = append(parts, string(part)), rest
	}
	parts = slices.Compact(slices.Sorted(slices.Values(parts)))
	var links string
	switch styled := slices.DeleteFunc(slices.Clone(parts), func(part string) bool { return addresses[part+".css"] == "" }); len(styled) {
	case 0:
	case 1:
		links = `<link rel="stylesheet" href="` + addresses[styled[0]+".css"] + `">`
	default:
		links = `<link rel="stylesheet" href="` + joined(styled) + `">`
	}
	for _, part := range parts {
		if address, ok := addresses[part+".js"]; ok {
			links += `<script src="` + address + `" defer></script>`
		}
	}
	return bytes.Replace(bytes.Join(pieces, nil), []byte("</head>"), []byte(links+"</head>"), 1)
}
