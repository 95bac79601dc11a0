package sheet

import (
	"bufio"
	"bytes"
	"html"
	"io"
	"strconv"
)

// maxToken bounds one tag or one run of text. A web page may carry its logo inside a tag.
const maxToken = 4 << 20

// A tagScanner walks through XML or HTML without allocating. A register has millions of tags; encoding/xml
// allocates for each, and bounds neither their size nor their depth. No declared entity is ever expanded.
type tagScanner struct {
	tokens *bufio.Scanner
	name   []byte // without its prefix; empty for text
	rest   []byte // attributes, or the text
	opens  bool
	closes bool // <c/> both opens and closes
	cdata  bool
}

func newTagScanner(r io.Reader) *tagScanner {
	tokens := bufio.NewScanner(r)
	tokens.Buffer(make([]byte, 32<<10), maxToken)
	tokens.Split(func(data []byte, atEOF bool) (int, []byte, error) {
		n := tokenLength(data)
		if n <= 0 && atEOF {
			n = len(data)
		}
		if n <= 0 {
			return 0, nil, nil
		}
		return n, data[:n], nil
	})
	return &tagScanner{tokens: tokens}
}

func beginsTag(data []byte) bool {
	if len(data) < 2 || data[0] != '<' {
		return false
	}
	c := data[1]
	return c|0x20 >= 'a' && c|0x20 <= 'z' || c == '/' || c == '!' || c == '?'
}

// tokenLength returns 0 if the first token of data is not complete.
func tokenLength(data []byte) int {
	through := func(end string) int {
		if i := bytes.Index(data, []byte(end)); i >= 0 {
			return i + len(end)
		}
		return 0
	}
	switch {
	case len(data) < 2:
		return 0
	case !beginsTag(data):
		return bytes.IndexByte(data[1:], '<') + 1
	case data[1] != '!':
	case bytes.HasPrefix(data, []byte("<!--")):
		return through("-->")
	case bytes.HasPrefix(data, []byte("<![CDATA[")):
		return through("]]>")
	}
	var quote byte
	for i, c := range data {
		switch {
		case quote != 0:
			if c == quote {
				quote = 0
			}
		case c == '>':
			return i + 1
		case (c == '"' || c == '\'') && data[i-1] == '=':
			quote = c
		}
	}
	return 0
}

func (s *tagScanner) next() bool {
	if !s.tokens.Scan() {
		return false
	}
	t := s.tokens.Bytes()
	s.name, s.rest, s.opens, s.closes, s.cdata = nil, t, false, false, false
	if !beginsTag(t) {
		return true
	}
	if t[1] == '!' && bytes.HasPrefix(t, []byte("<![CDATA[")) {
		s.rest, s.cdata = bytes.TrimSuffix(t[len("<![CDATA["):], []byte("]]>")), true
		return true
	}
	if t = t[1:]; t[len(t)-1] == '>' {
		t = t[:len(t)-1]
	}
	if s.closes = t[0] == '/'; s.closes {
		t = t[1:]
	}
	s.opens = !s.closes
	if len(t) > 0 && t[len(t)-1] == '/' {
		t, s.closes = t[:len(t)-1], true
	}
	from, end := 0, 0
	for ; end < len(t) && t[end] > ' '; end++ {
		if t[end] == ':' && t[0] != '!' {
			from = end + 1
		}
	}
	s.name, s.rest = t[from:end], t[end:]
	return true
}

func (s *tagScanner) isText() bool          { return !s.opens && !s.closes }
func (s *tagScanner) start(tag string) bool { return s.opens && string(s.name) == tag }
func (s *tagScanner) end(tag string) bool   { return s.closes && string(s.name) == tag }

// appendText stops growing once the text is certain to be too long for a cell.
func (s *tagScanner) appendText(to []byte) []byte {
	if s.cdata || bytes.IndexByte(s.rest, '&') < 0 {
		return appendBounded(to, s.rest)
	}
	return appendBounded(to, html.UnescapeString(string(s.rest)))
}

func appendBounded[T string | []byte](to []byte, more T) []byte {
	return append(to, more[:min(len(more), 4*MaxCell+4-len(to))]...)
}

// rawAttribute is valid until the next token.
func (s *tagScanner) rawAttribute(name string) []byte {
	for rest := s.rest; ; {
		if len(rest) <= len(name) {
			return nil
		}
		i := bytes.IndexByte(rest, '=')
		if i < 0 {
			return nil
		}
		key := bytes.TrimSpace(rest[:i])
		if rest = bytes.TrimSpace(rest[i+1:]); len(rest) == 0 {
			return nil
		}
		var value []byte
		if rest[0] == '"' || rest[0] == '\'' {
			value, rest, _ = bytes.Cut(rest[1:], rest[:1])
		} else {
			value, rest, _ = bytes.Cut(rest, []byte(" "))
		}
		at := len(key) - len(name)
		if (at == 0 || at > 0 && (key[at-1] == ':' || key[at-1] <= ' ')) && bytes.EqualFold(key[at:], []byte(name)) {
			return value
		}
	}
}

func (s *tagScanner) attribute(name string) string {
	value := s.rawAttribute(name)
	return html.UnescapeString(string(value[:min(len(value), 500)]))
}

func (s *tagScanner) isSet(name string) bool {
	value := s.rawAttribute(name)
	return string(value) == "1" || string(value) == "true"
}

// count reads a positive number, bounded so that sums of them cannot overflow.
func (s *tagScanner) count(name string, otherwise int) int {
	if value := s.rawAttribute(name); len(value) > 0 {
		if n, err := strconv.Atoi(string(value)); err == nil && n > 0 {
			return min(n, lastRow+1)
		}
	}
	return otherwise
}

// skip passes over the element that has just begun.
func (s *tagScanner) skip() {
	name := bytes.Clone(s.name)
	for !s.closes || !bytes.EqualFold(s.name, name) {
		if !s.next() {
			return
		}
	}
}
