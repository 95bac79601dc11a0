package photo_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"image"
	"image/jpeg"
	"image/png"
	"reflect"
	"strings"
	"testing"

	"serasi/node/domain/domaintest"
	"serasi/node/domain/input/photo"
)

const (
	exif, latitude, orientation = domaintest.Exif, domaintest.Latitude, domaintest.Orientation

	littleOrientation = "\x12\x01\x03\x00\x01\x00\x00\x00\x06\x00\x00\x00"
	littleExif        = "II*\x00\x08\x00\x00\x00\x02\x00" + littleOrientation +
		"\x25\x88\x04\x00\x01\x00\x00\x00\x26\x00\x00\x00\x00\x00\x00\x00" +
		"\x01\x00\x02\x00\x05\x00\x03\x00\x00\x00\x38\x00\x00\x00\x00\x00\x00\x00" + latitude
	xmp = `<rdf:RDF><rdf:Description exif:GPSLatitude="7,33.98S" tiff:Orientation="6" drone-dji:Longitude='33.98'>` +
		`<exif:GPSLongitude>110,33.98E</exif:GPSLongitude></rdf:Description></rdf:RDF>`
	heic = "\x00\x00\x00\x10ftypheic\x00\x00\x00\x00\x00\x00\x00\x00mdat"
)

type sample struct{ file, position, kept string }

func samples(t testing.TB) map[string]sample {
	picture := image.NewGray(image.Rect(0, 0, 16, 8))
	for i := range picture.Pix {
		picture.Pix[i] = byte(i)
	}
	var asJPEG, asPNG strings.Builder
	if err := errors.Join(jpeg.Encode(&asJPEG, picture, nil), png.Encode(&asPNG, picture)); err != nil {
		t.Fatal(err)
	}
	number := func(n uint32) string { return string(binary.BigEndian.AppendUint32(nil, n)) }
	inJPEG := func(data string) string {
		return "\xff\xd8\xff\xe1" + number(uint32(len(data) + 2))[2:] + data + asJPEG.String()[2:]
	}
	inPNG := func(kind, data string) string {
		chunk := number(uint32(len(data))) + kind + data + number(crc32.ChecksumIEEE([]byte(kind+data)))
		return asPNG.String()[:33] + chunk + asPNG.String()[33:]
	}
	return map[string]sample{
		"JPEG":                 {inJPEG("Exif\x00\x00" + exif), latitude, orientation},
		"JPEG, little-endian":  {inJPEG("Exif\x00\x00" + littleExif), latitude, littleOrientation},
		"JPEG, second picture": {asJPEG.String() + inJPEG("Exif\x00\x00"+exif), latitude, orientation},
		"JPEG, Exif cut short": {inJPEG("Exif\x00\x00" + exif[:72]), latitude[:16], orientation},
		"JPEG, XMP":            {inJPEG("http://ns.adobe.com/xap/1.0/\x00" + xmp), "33.98", `tiff:Orientation="6"`},
		"JPEG, motion photo":   {asJPEG.String() + "\xa9xyz\x00\x12\x15\xc7-07.5664+110.5664/trak", "5664", "trak"},
		"PNG":                  {inPNG("eXIf", exif), latitude, orientation},
		"PNG, XMP":             {inPNG("iTXt", "XML:com.adobe.xmp\x00\x00\x00\x00\x00"+xmp), "33.98", `tiff:Orientation="6"`},
		"PNG, raw profile":     {inPNG("zTXt", "Raw profile type exif\x00\x00packed"), "packed", "IDAT"},
		"WebP":                 {"RIFF\x5c\x00\x00\x00WEBPEXIF\x50\x00\x00\x00" + exif, latitude, orientation},
		"HEIC":                 {heic + "\x00\x00\x00\x06Exif\x00\x00" + exif, latitude, orientation},
		"HEIC without header":  {heic + "\x00\x00\x00\x00" + exif, latitude, orientation},
	}
}

func TestThePositionGoesAndThePictureStays(t *testing.T) {
	for name, s := range samples(t) {
		original := []byte(s.file)
		clean := photo.WithoutPosition(original)
		if bytes.Contains(clean, []byte(s.position)) || !bytes.Contains(clean, []byte(s.kept)) {
			t.Errorf("%s: got %q", name, clean)
		}
		if !bytes.Equal(photo.WithoutPosition(clean), clean) {
			t.Errorf("%s: a picture without a position was changed", name)
		}
		before, _, err := image.Decode(bytes.NewReader(original))
		if errors.Is(err, image.ErrFormat) { // Go decodes neither WebP nor HEIC
			continue
		}
		after, _, err := image.Decode(bytes.NewReader(clean))
		if err != nil || !reflect.DeepEqual(before, after) {
			t.Errorf("%s: the picture changed: %v", name, err)
		}
	}
}

func TestOtherDocumentsStayAsTheyAre(t *testing.T) {
	for _, file := range []string{"", "%PDF-1.7\n" + domaintest.PhotoHeader, "catatan " + xmp} {
		if got := photo.WithoutPosition([]byte(file)); string(got) != file {
			t.Errorf("%q became %q", file, got)
		}
	}
}

func FuzzWithoutPosition(f *testing.F) {
	for _, s := range samples(f) {
		f.Add(s.file)
	}
	f.Fuzz(func(t *testing.T, file string) {
		content := []byte(file)
		clean := photo.WithoutPosition(content)
		if string(content) != file {
			t.Error("the caller's bytes were changed")
		}
		if len(clean) > len(file) || len(clean) < len(file) && !strings.HasPrefix(file, "\x89PNG") {
			t.Errorf("%d bytes became %d", len(file), len(clean))
		}
	})
}
