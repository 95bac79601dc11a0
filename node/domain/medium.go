package domain

import (
	"bytes"
	"slices"
	"strings"
)

// A Medium is a kind of content that a document may have.
type Medium struct {
	Type string   // media type
	Also []string // other names of it
	End  string   // of a file's name, with its dot
	Page bool     // a browser shows or plays it; all else is offered for saving
	is   func(head []byte) bool
}

// otherMedium is content that this program does not know. It is taken from other
// balai, whose program may be newer, and only ever offered for saving.
const otherMedium = "application/octet-stream"

// Media are all kinds. Sniff recognises each by its first bytes. They include what phones record;
// none is executable.
var Media = []Medium{
	{"application/pdf", nil, ".pdf", true, func(b []byte) bool { return bytes.HasPrefix(bytes.TrimLeft(b, "\xef\xbb\xbf\r\n\t "), []byte("%PDF-")) }},
	{"image/jpeg", []string{"image/jpg"}, ".jpg", true, hasMagic("\xff\xd8\xff")},
	{"image/png", nil, ".png", true, hasMagic("\x89PNG\r\n\x1a\n")},
	{"image/webp", nil, ".webp", true, riff("WEBP")},
	{"image/gif", nil, ".gif", true, hasMagic("GIF87a", "GIF89a")},
	{"image/bmp", nil, ".bmp", true, func(b []byte) bool { return hasMagic("BM")(b) && len(b) > 10 && string(b[6:10]) == "\x00\x00\x00\x00" }},
	{"image/heic", []string{"image/heif", "image/heic-sequence"}, ".heic", false, mp4Brand("heic", "heix", "heim", "heis", "hevc", "hevx", "mif1", "msf1")},
	{"audio/mp4", []string{"audio/m4a", "audio/x-m4a", "audio/aac", "video/mp4"}, ".m4a", true, mp4Brand("M4A ", "M4B ")},
	{"video/3gpp", []string{"audio/3gpp", "video/3gpp2", "audio/3gpp2"}, ".3gp", true, mp4Brand("3g")},
	{"video/quicktime", nil, ".mov", true, func(b []byte) bool {
		return mp4Brand("qt  ")(b) || len(b) > 8 && slices.Contains([]string{"moov", "mdat", "wide", "free"}, string(b[4:8]))
	}},
	{"video/mp4", []string{"audio/mp4", "video/x-m4v"}, ".mp4", true, mp4Brand("iso", "mp4", "mp7", "avc", "M4V", "MSNV", "dash", "f4v", "F4V", "NDSC", "XAVC")},
	{"audio/ogg", []string{"application/ogg", "audio/opus", "video/ogg", "audio/vorbis"}, ".ogg", true, hasMagic("OggS\x00")},
	{"audio/amr", []string{"audio/amr-wb", "audio/3gpp"}, ".amr", false, hasMagic("#!AMR\n", "#!AMR-WB\n")},
	{"audio/wav", []string{"audio/x-wav", "audio/wave", "audio/vnd.wave"}, ".wav", true, riff("WAVE")},
	{"video/webm", []string{"audio/webm"}, ".webm", true, hasMagic("\x1a\x45\xdf\xa3")},
	{"audio/aac", []string{"audio/x-aac", "audio/aacp"}, ".aac", true, func(b []byte) bool { return len(b) > 3 && b[0] == 0xff && b[1]&0xf6 == 0xf0 }},
	{"audio/mpeg", []string{"audio/mp3", "audio/x-mpeg", "audio/mpeg3"}, ".mp3", true, isMP3},
	{wordLetter, nil, ".docx", false, isWordLetter},
	{"text/plain", nil, ".txt", true, isText},
}

// MediumOf returns the kind that a media type names.
func MediumOf(media string) (m Medium, known bool) {
	if i := slices.IndexFunc(Media, func(m Medium) bool { return m.Type == media }); i >= 0 {
		return Media[i], true
	}
	return Medium{Type: otherMedium}, media == otherMedium
}

// Sniff returns the kind of what begins with head. A Word letter may need 32 KiB, all else 512 bytes.
func Sniff(head []byte) (m Medium, known bool) {
	return First(Media, func(m Medium) bool { return m.is(head) })
}

func hasMagic(with ...string) func([]byte) bool {
	return func(b []byte) bool {
		return slices.ContainsFunc(with, func(s string) bool { return bytes.HasPrefix(b, []byte(s)) })
	}
}

func riff(kind string) func([]byte) bool {
	return func(b []byte) bool { return hasMagic("RIFF")(b) && len(b) >= 12 && string(b[8:12]) == kind }
}

// mp4Brand recognises the kinds that share the container of MPEG-4 (ISO/IEC 14496-12).
func mp4Brand(names ...string) func([]byte) bool {
	return func(b []byte) bool { return len(b) >= 12 && string(b[4:8]) == "ftyp" && hasMagic(names...)(b[8:]) }
}

// isMP3 recognises a recording with an ID3 tag, and one that begins with its first frame: layer
// III, with a valid bit rate and sampling rate.
func isMP3(b []byte) bool {
	return hasMagic("ID3")(b) || len(b) > 3 && b[0] == 0xff && b[1]&0xe6 == 0xe2 && b[1]&0x18 != 0x08 && b[2]>>4 != 15 && b[2]>>4 != 0 && b[2]&0x0c != 0x0c
}

// isText takes what holds no control characters, and no page of the web: people would
// see its source.
func isText(b []byte) bool {
	b = b[:min(len(b), 512)]
	if hasMagic("\xff\xfe", "\xfe\xff")(b) { // UTF-16
		return len(b) > 2
	}
	if len(b) == 0 || bytes.ContainsFunc(b, func(r rune) bool { return r < ' ' && !strings.ContainsRune("\t\n\r\f\x1b", r) }) {
		return false
	}
	start := bytes.ToLower(bytes.TrimLeft(b, "\xef\xbb\xbf\r\n\t\f "))
	return !hasMagic("<!", "<?", "<html", "<head", "<body", "<script", "<iframe", "<style", "<title", "<table", "<svg", "<div", "<font", "<h1", "<a ", "<a>", "<b>", "<br", "<p>", "<p ")(start)
}
