package sheet

import (
	"bytes"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

// decodeText returns content as UTF-8. A byte that cannot be read becomes U+FFFD, and harms no other.
func decodeText(content []byte) string {
	if e := guessEncoding(content); e != nil {
		content, _ = e.NewDecoder().Bytes(content) // these decoders replace and do not fail
	}
	text := strings.TrimLeft(strings.ToValidUTF8(string(content), "\ufffd"), "\ufeff")
	return strings.TrimRight(text, "\x00\x1a")
}

// guessEncoding returns nil for UTF-8.
func guessEncoding(content []byte) encoding.Encoding {
	begins := func(s string) bool { return bytes.HasPrefix(content, []byte(s)) }
	head := content[:min(len(content), 64)]
	var zeros [2]int
	for i, c := range head {
		if c == 0 {
			zeros[i%2]++
		}
	}
	switch {
	case begins("\xff\xfe\x00\x00"), begins("\x00\x00\xfe\xff"):
		return utf32.UTF32(utf32.LittleEndian, utf32.UseBOM)
	case begins("\xff\xfe"), zeros[1] > len(head)/3 && zeros[0] == 0:
		return unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	case begins("\xfe\xff"), zeros[0] > len(head)/3 && zeros[1] == 0:
		return unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	case begins("\xef\xbb\xbf"), utf8.Valid(content):
		return nil
	}
	var stray [256]int
	valid, invalid := 0, 0
	for rest := content; len(rest) > 0; {
		r, size := utf8.DecodeRune(rest)
		if size > 1 {
			valid++
		} else if r == utf8.RuneError {
			stray[rest[0]]++
			invalid++
		}
		rest = rest[size:]
	}
	if valid*4 >= invalid { // text of a code page is hardly ever valid UTF-8 by chance
		return nil
	}
	return likeliestCodePage(stray)
}

// likeliestCodePage chooses among Excel's "CSV", "CSV (Macintosh)" and "CSV (MS-DOS)".
func likeliestCodePage(count [256]int) encoding.Encoding {
	const usual = "éèêëáàâäãíóöôúüñçÉ‘’“”–—…•±°½√\u00a0"
	best, most := charmap.Windows1252, 0
	for _, page := range []*charmap.Charmap{charmap.Windows1252, charmap.Macintosh, charmap.CodePage850} {
		score := 0
		for c, n := range count {
			if r := page.DecodeByte(byte(c)); strings.ContainsRune(usual, r) {
				score += n
			}
		}
		if score > most {
			best, most = page, score
		}
	}
	return best
}
