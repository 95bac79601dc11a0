package textfile_test

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"

	"serasi/node/domain"
	"serasi/node/domain/input/textfile"
)

var (
	littleEndian = unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)
	bigEndian    = unicode.UTF16(unicode.BigEndian, unicode.UseBOM)
	readable     = []encoding.Encoding{unicode.UTF8, unicode.UTF8BOM, littleEndian, bigEndian}
)

func save(t testing.TB, as encoding.Encoding, text string) string {
	t.Helper()
	file, err := as.NewEncoder().String(text)
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func TestUTF8AndMarkedUTF16GiveTheSameText(t *testing.T) {
	const plain = "Ma’ruf André;±5 km 🙂\r\n"
	for saved, want := range map[string]string{
		plain: plain, "": "", "a": "a", "sudah \ufffd rusak": "sudah \ufffd rusak", "\ufeff" + plain: plain, plain + "\x1a\x00\x00": plain,
	} {
		for _, as := range readable {
			got, err := textfile.Decode([]byte(save(t, as, saved)))
			if err != nil {
				t.Fatalf("%q as %v: %v", saved, as, err)
			}
			if string(got) != want {
				t.Errorf("%q as %v is read as %q", saved, as, got)
			}
		}
	}
}

func TestAnyOtherFileIsRefusedWithItsFirstBadLine(t *testing.T) {
	long := strings.Repeat(strings.Repeat("x", 200)+"\r\n", 81)
	for name, tt := range map[string]struct {
		file string
		line int
	}{
		"Windows-1252":              {save(t, charmap.Windows1252, long+"Ma’ruf\r\nAndré"), 82},
		"Mac Roman":                 {save(t, charmap.Macintosh, "a\rb\rAndré\r"), 3},
		"DOS 850":                   {save(t, charmap.CodePage850, "a\nAndré"), 2},
		"a bad byte after a mark":   {"\ufeff" + long + "Andr\xe9\n", 82},
		"UTF-8 that is cut":         {"a\nAndr\xc3", 2},
		"UTF-16 without its mark":   {save(t, unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), "Nama\n"), 1},
		"UTF-16 that is cut":        {save(t, littleEndian, "a\nb") + "c", 2},
		"half a pair of UTF-16":     {save(t, bigEndian, "a\nb\n") + "\xd8\x3d\x00c", 3},
		"UTF-32":                    {save(t, utf32.UTF32(utf32.LittleEndian, utf32.UseBOM), "Nama\n"), 1},
		"UTF-32 in the other order": {save(t, utf32.UTF32(utf32.BigEndian, utf32.UseBOM), "Nama\n"), 1},
	} {
		_, err := textfile.Decode([]byte(tt.file))
		if !errors.Is(err, domain.Invalid) {
			t.Errorf("%s: got %v, want a refusal", name, err)
			continue
		}
		for language, want := range map[domain.Language]string{domain.English: "line %d is not UTF-8", domain.Indonesian: "baris %d bukan"} {
			if _, words := domain.Say(language, err); !strings.HasPrefix(words, fmt.Sprintf(want, tt.line)) {
				t.Errorf("%s: %q does not name line %d", name, words, tt.line)
			}
		}
	}
}

func TestASecretIsSetDecodedAndAlsoOpensAsItsBytes(t *testing.T) {
	for _, tt := range []struct {
		file, secret string
		forms        []string
	}{
		{"kafé\r\nsecond line", "kafé", []string{"kafé"}},
		{"kafé\n\xff", "kafé", []string{"kafé"}},
		{"\ufeffkafé\r\n", "kafé", []string{"kafé", "\ufeffkafé"}},
		{save(t, littleEndian, "ka\r\n"), "ka", []string{"ka", "\xff\xfek\x00a\x00\r\x00"}},
		{"kaf\xe9\r\n", "", []string{"kaf\xe9"}},
	} {
		secret, err := textfile.Secret([]byte(tt.file))
		if string(secret) != tt.secret || (err != nil) != (tt.secret == "") {
			t.Errorf("%q is set as %q, %v", tt.file, secret, err)
		}
		if got, want := fmt.Sprintf("%q", textfile.SecretForms([]byte(tt.file))), fmt.Sprintf("%q", tt.forms); got != want {
			t.Errorf("%q opens as %s, want %s", tt.file, got, want)
		}
	}
}

func FuzzDecode(f *testing.F) {
	for _, as := range readable {
		f.Add([]byte(save(f, as, "Ma’ruf\r\n🙂")))
	}
	f.Add([]byte("\xef\xbb\xbfAndr\xe9"))
	f.Fuzz(func(t *testing.T, file []byte) {
		text, err := textfile.Decode(file)
		if err != nil {
			return
		}
		if !utf8.Valid(text) || bytes.IndexByte(text, 0) >= 0 {
			t.Fatalf("%q is not text", text)
		}
		again, err := textfile.Decode(text)
		if err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(again, text) {
			t.Errorf("decoding %q again gives %q", text, again)
		}
	})
}
