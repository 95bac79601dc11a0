package handbook

import (
	"bytes"
	"fmt"
	"hash/crc32"
	"image/png"
	"net/http"
	"path"
	"strings"
)

// PicturePath begins the address of every picture.
const PicturePath = "/aset/gambar/"

type picture struct {
	address       string // changes with the picture, so that a browser may keep it
	width, height int
}

func pictureAt(file string) (picture, error) {
	raw, err := files.ReadFile(file)
	if err != nil {
		return picture{}, err
	}
	size, err := png.DecodeConfig(bytes.NewReader(raw))
	return picture{fmt.Sprintf("%s%s?v=%x", PicturePath, path.Base(file), crc32.ChecksumIEEE(raw)), size.Width, size.Height}, err
}

// Pictures serves the pictures below PicturePath: all of them, or only those of the part for partners.
func Pictures(onlyForPartners bool) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		name := path.Base(r.URL.Path)
		raw, err := files.ReadFile("pictures/" + name)
		if err != nil || onlyForPartners && !strings.HasPrefix(name, Partner.Name+"-") {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Content-Type", "image/png")
		w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
		_, _ = w.Write(raw) // fails only if the reader has gone
	}
}
