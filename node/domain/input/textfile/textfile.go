// Package textfile turns the bytes of a file that a person brings into text. It reads UTF-8, and UTF-16 with its byte
// order mark, and guesses nothing.
package textfile

import (
	"bytes"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"serasi/node/domain"
)

// Decode returns the text of a file as UTF-8, without a byte order mark. For a file in any other encoding the error
// is Invalid, and names the first bad line. It never quotes the file, which may hold a secret.
func Decode(file []byte) ([]byte, error) {
	text, whole := DecodeStart(file)
	if !whole {
		return nil, errNotText(lastLine(text))
	}
	return text, nil
}

func errNotText(line int) error {
	return domain.Invalid.Because("line %d is not UTF-8 text; save the file as UTF-8 (in Notepad: Save as, Encoding)", line)
}

// DecodeStart returns the text before the first byte that Decode refuses, and whether that is the whole file.
// It is for callers that count rows, not lines.
func DecodeStart(file []byte) (text []byte, whole bool) {
	// The validator comes second, because BOMOverride does not check what follows the mark of UTF-8.
	text, _, err := transform.Bytes(transform.Chain(unicode.BOMOverride(transform.Nop), encoding.UTF8Validator), file)
	whole = err == nil
	if at := bytes.IndexRune(text, '\ufffd'); at >= 0 && !hasReplacementCharacter(file) {
		text, whole = text[:at], false // the decoder of UTF-16 put it in place of something that it could not read
	}
	// Some programs add a second mark when they save a file again. Others pad the end, or close it with Ctrl-Z.
	text = bytes.TrimLeft(text, "\ufeff")
	if whole {
		text = bytes.TrimRight(text, "\x00\x1a")
	}
	// UTF-32, and UTF-16 without its mark, pass as valid text that is full of zeros.
	text, _, hasZero := bytes.Cut(text, []byte{0})
	return text, whole && !hasZero
}

// hasReplacementCharacter reports whether a file itself holds U+FFFD, in UTF-8 or in either order of UTF-16.
func hasReplacementCharacter(file []byte) bool {
	return bytes.Contains(file, []byte("\ufffd")) || bytes.Contains(file, []byte{0xfd, 0xff}) || bytes.Contains(file, []byte{0xff, 0xfd})
}

// lastLine returns the number of the line in which a text ends. Lines end in LF, CR or both.
func lastLine(text []byte) int {
	return 1 + bytes.Count(text, []byte("\n")) + bytes.Count(text, []byte("\r")) - bytes.Count(text, []byte("\r\n"))
}
