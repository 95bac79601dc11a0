package leaks_test

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"io"
	"maps"
	"regexp"
	"strings"
)

// A marker is a word that stands for one field of one call about one person.
type marker struct {
	word    string
	of      *person
	written string // the call and the field: "addNote.text"
}

// markers are all that were given out, by their word in small letters.
type markers map[string]*marker

// No word of either language has these two letters together, and no NIK of the pages' examples these digits.
const (
	wordBegins, wordLength = "zq", 10
	nikBegins, nikLength   = "337204570890", 16
)

// word returns the marker of a field. Its letters come from a hash, so that it is the same in every
// run, and so unlike the others that the search for misspelt names does not take one for another.
func (m markers) word(of *person, written string) string {
	word := []byte(wordBegins)
	sum := sha256.Sum256([]byte(of.name + "|" + written))
	for _, b := range sum[:wordLength-len(word)] {
		word = append(word, 'a'+b%25) // without z, so that no marker begins inside another
	}
	return m.add(of, written, "Z"+string(word[1:]))
}

func (m markers) add(of *person, written, word string) string {
	if m[strings.ToLower(word)] == nil {
		m[strings.ToLower(word)] = &marker{word, of, written}
	}
	return word
}

// in returns the markers that stand in data, in any case of their letters, also inside archives and workbooks.
func (m markers) in(data []byte) (found []*marker) {
	if archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data))); err == nil {
		for _, file := range archive.File {
			found = append(found, m.in([]byte(file.Name))...)
			if r, err := file.Open(); err == nil {
				content, _ := io.ReadAll(r) // what could be read is searched
				found = append(found, m.in(content)...)
			}
		}
		return found
	}
	data = bytes.ToLower(data)
	for begins, length := range map[string]int{wordBegins: wordLength, nikBegins: nikLength} {
		for left := data; ; left = left[1:] {
			i := bytes.Index(left, []byte(begins))
			if i < 0 || len(left) < i+length {
				break
			}
			if left = left[i:]; m[string(left[:length])] != nil {
				found = append(found, m[string(left[:length])])
			}
		}
	}
	return found
}

var bytesInJSON = regexp.MustCompile(`"[A-Za-z0-9+/]{16,}={0,2}"`)

// inRow is in for a stored row, which holds bytes as base64.
func (m markers) inRow(row []byte) []*marker {
	found := m.in(row)
	for _, quoted := range bytesInJSON.FindAll(row, -1) {
		if inner, err := base64.StdEncoding.DecodeString(string(quoted[1 : len(quoted)-1])); err == nil {
			found = append(found, m.inRow(inner)...)
		}
	}
	return found
}

// forget takes back the markers that a person has so far.
func (m markers) forget(of *person) {
	maps.DeleteFunc(m, func(_ string, one *marker) bool { return one.of == of })
}
