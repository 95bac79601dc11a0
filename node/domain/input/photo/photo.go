// Package photo removes the GPS position from uploaded pictures, because it can show a safe house.
//
// It never decodes a picture. The position is overwritten where it stands, so the pixels, the orientation and all
// offsets in the file stay as they are. Content that another node has stored must not pass through this package:
// its digest is already recorded.
package photo

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"regexp"
	"strings"

	"serasi/node/domain"
)

// IsPicture reports whether WithoutPosition looks into content of a media type.
func IsPicture(media string) bool { return strings.HasPrefix(media, "image/") }

// WithoutPosition returns a picture without the coordinates in its Exif and XMP metadata, and in the clip of a
// motion photo. Other content, and a picture without a position, come back unchanged. It does not modify content.
func WithoutPosition(content []byte) []byte {
	medium, _ := domain.Sniff(content[:min(len(content), 512)])
	if !IsPicture(medium.Type) {
		return content
	}
	if medium.Type == "image/png" {
		return pngWithoutPosition(content)
	}
	clean := bytes.Clone(content)
	for _, block := range exifBlocks(clean) {
		clearExif(block)
	}
	clearXMP(clean)
	clearClip(clean)
	return clean
}

func pngWithoutPosition(content []byte) []byte {
	const signature, framing = 8, 12 // a chunk has a length, a type and a checksum around its data
	clean := append(make([]byte, 0, len(content)), content[:signature]...)
	rest := content[signature:]
	for len(rest) >= framing {
		size := framing + int64(binary.BigEndian.Uint32(rest))
		if size > int64(len(rest)) {
			break
		}
		original, start := rest[:size], len(clean)
		rest = rest[size:]
		clean = append(clean, original...)
		chunk := clean[start:]
		kind, data := string(chunk[4:8]), chunk[8:size-4]
		switch kind {
		case "eXIf":
			clearExif(bytes.TrimPrefix(data, []byte(exifHeader)))
		case "tEXt", "zTXt", "iTXt":
			if mayEncodePosition(data) {
				clean = clean[:start]
				continue
			}
			clearXMP(data)
		}
		if !bytes.Equal(chunk, original) {
			binary.BigEndian.PutUint32(chunk[size-4:], crc32.ChecksumIEEE(chunk[4:size-4]))
		}
	}
	return append(clean, rest...)
}

// mayEncodePosition finds the text chunks in which editors keep a compressed or re-encoded copy of the metadata.
func mayEncodePosition(text []byte) bool {
	keyword, value, _ := bytes.Cut(text, []byte{0})
	name := strings.ToLower(string(keyword))
	switch name {
	case "raw profile type exif", "raw profile type app1", "raw profile type xmp":
		return true
	case "xml:com.adobe.xmp":
		return !bytes.Contains(value, []byte(xmpStart))
	}
	return strings.HasPrefix(name, "exif:gps")
}

const (
	xmpStart = "<rdf:RDF"
	xmpEnd   = "</rdf:RDF>"
	xmpName  = `[\w-]+:(?i:gps\w*|\w*latitude|\w*longt?itude)`
)

// xmpPosition matches a property as an attribute or as an element. No value has a zero byte, so a match never
// covers the header of the next JPEG segment.
var xmpPosition = regexp.MustCompile(
	xmpName + `\s*=\s*(?:"[^"\x00]*"|'[^'\x00]*')|<` + xmpName + `(?:\s[^<>\x00]*)?>[^<\x00]*</` + xmpName + `>`)

func clearXMP(rest []byte) {
	for len(rest) > 0 {
		var packet []byte
		_, rest, _ = bytes.Cut(rest, []byte(xmpStart))
		packet, rest, _ = bytes.Cut(rest, []byte(xmpEnd))
		copy(packet, xmpPosition.ReplaceAllFunc(packet, func(property []byte) []byte {
			return bytes.Repeat([]byte(" "), len(property))
		}))
	}
}

// clipPosition is the location of an MP4 clip, in the notation of ISO 6709.
var clipPosition = regexp.MustCompile(`^(?:[+-][\d.]{2,20}){2,3}`)

// clearClip is for motion photos, in which a short video with its own location box follows the picture.
func clearClip(rest []byte) {
	const lengthAndLanguage = 4
	for {
		_, rest, _ = bytes.Cut(rest, []byte("\xa9xyz"))
		if len(rest) < lengthAndLanguage {
			return
		}
		clear(clipPosition.Find(rest[lengthAndLanguage:min(len(rest), 80)]))
	}
}
