package caseload

import (
	"bytes"
	"context"
	"encoding/binary"
	"image"
	"image/color"
	"image/jpeg"
	_ "image/png" // for image.Decode
	"io"
	"time"

	"serasi/node/cases/caseload/lostdocs"
	"serasi/node/domain"
)

// A picture may come from anybody, and a few bytes can describe a huge one.
const (
	thumbnailSide = 240        // pixels
	maxJPEGPixels = 17_000_000 // a telephone's camera
	maxPNGPixels  = 9_000_000  // A4 at 300 dpi
	maxHeader     = 1 << 20    // bytes before the size of a picture is known
	maxDecodeTime = 5 * time.Second
)

// HasThumbnail reports whether Thumbnail can read documents like d.
func HasThumbnail(d domain.Document) bool {
	return !lostdocs.LacksContent(d) && (d.Media == "image/jpeg" || d.Media == "image/png")
}

// Thumbnail returns a small JPEG of a document, or nil if that is no picture, is damaged or is too
// large. Rights, audit line and errors are those of OpenDocument. The node decodes one picture at a
// time and keeps nothing, so no copy outlives an erasure.
func (cs *Cases) Thumbnail(
	ctx context.Context, by domain.Actor, id domain.CaseID, doc domain.DocumentID,
) ([]byte, error) {
	d, content, err := cs.OpenDocument(ctx, by, id, doc)
	if err != nil {
		return nil, err
	}
	defer func() { _ = content.Close() }() // it was only read
	if !HasThumbnail(d) {
		return nil, nil
	}
	select {
	case cs.decoding <- struct{}{}:
		defer func() { <-cs.decoding }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	ctx, cancel := context.WithTimeout(ctx, maxDecodeTime)
	defer cancel()
	picture, turns := decodeWithinLimits(ctx, content)
	if picture == nil {
		return nil, nil
	}
	small := shrinkPicture(picture)
	for range turns {
		small = turnClockwise(small)
	}
	var out bytes.Buffer
	err = jpeg.Encode(&out, small, nil)
	return out.Bytes(), err
}

// decodeWithinLimits returns a picture and the quarter turns that set it upright, or nil.
func decodeWithinLimits(ctx context.Context, r io.Reader) (picture image.Image, turns int) {
	var head bytes.Buffer
	size, format, err := image.DecodeConfig(io.TeeReader(io.LimitReader(r, maxHeader), &head))
	limit := map[string]int64{"jpeg": maxJPEGPixels, "png": maxPNGPixels}[format]
	if pixels := int64(size.Width) * int64(size.Height); err != nil || pixels <= 0 || pixels > limit {
		return nil, 0
	}
	turns = exifTurns(head.Bytes())
	if picture, _, err = image.Decode(contextReader{ctx, io.MultiReader(&head, r)}); err != nil {
		return nil, 0
	}
	return picture, turns
}

// contextReader stops a decoder whose time is over.
type contextReader struct {
	ctx context.Context
	r   io.Reader
}

func (c contextReader) Read(b []byte) (int, error) {
	if err := c.ctx.Err(); err != nil {
		return 0, err
	}
	return c.r.Read(b)
}

// exifTurns reads the orientation of a photo: a telephone stores an upright one on its side.
func exifTurns(head []byte) int {
	const orientationTag, entrySize = 0x0112, 12
	_, tiff, _ := bytes.Cut(head, []byte("Exif\x00\x00"))
	if len(tiff) < 8 {
		return 0
	}
	var order binary.ByteOrder = binary.BigEndian
	if tiff[0] == 'I' {
		order = binary.LittleEndian
	}
	at := int64(order.Uint32(tiff[4:]))
	if at+2 > int64(len(tiff)) {
		return 0
	}
	entries := tiff[at+2:]
	for i := range min(int(order.Uint16(tiff[at:])), len(entries)/entrySize) {
		if entry := entries[i*entrySize:]; order.Uint16(entry) == orientationTag {
			return map[uint16]int{6: 1, 3: 2, 8: 3}[order.Uint16(entry[8:])]
		}
	}
	return 0
}

// shrinkPicture averages a grid of samples for each pixel, on white.
func shrinkPicture(from image.Image) *image.RGBA {
	const grid, scale = 4, 4 * 4 * 0x101
	size := from.Bounds().Size()
	step := max(1, float64(max(size.X, size.Y))/thumbnailSide)
	to := image.NewRGBA(image.Rect(0, 0, max(1, int(float64(size.X)/step)), max(1, int(float64(size.Y)/step))))
	sample := func(pixel, n, limit int) int { return min(int(float64(pixel*grid+n)*step/grid), limit-1) }
	for y := range to.Rect.Dy() {
		for x := range to.Rect.Dx() {
			var red, green, blue uint32
			for n := range grid * grid {
				r, g, b, alpha := from.At(sample(x, n%grid, size.X), sample(y, n/grid, size.Y)).RGBA()
				white := 0xffff - alpha
				red, green, blue = red+r+white, green+g+white, blue+b+white
			}
			to.SetRGBA(x, y, color.RGBA{R: uint8(red / scale), G: uint8(green / scale), B: uint8(blue / scale), A: 0xff})
		}
	}
	return to
}

func turnClockwise(from *image.RGBA) *image.RGBA {
	size := from.Rect.Size()
	to := image.NewRGBA(image.Rect(0, 0, size.Y, size.X))
	for y := range size.Y {
		for x := range size.X {
			to.SetRGBA(size.Y-1-y, x, from.RGBAAt(x, y))
		}
	}
	return to
}
