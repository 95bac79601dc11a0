package web

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"net/http"
	"path"
	"slices"
	"strings"

	"serasi/node/web/ui"
)

// A page asks once for the styles of all its parts: on a poor line a request costs more than a style.

// withParts adds to a finished page the files that its components use.
func withParts(page []byte) []byte { return ui.LinkParts(page, PartFiles, joinedAddress) }

// joinedAddress names the styles of several parts, and by a mark what is in them.
func joinedAddress(parts []string) string {
	sum := sha256.New()
	for _, part := range parts {
		_, _ = sum.Write([]byte(PartFiles[part+".css"])) // a hash takes all
	}
	return fmt.Sprintf("/aset/app-%s.%x.css", strings.Join(parts, "_"), sum.Sum(nil)[:6])
}

// joinedStyles returns what joinedAddress names, or nil for any other name.
func joinedStyles(files fs.FS, name string) (styles []byte) {
	stem, _, _ := strings.Cut(strings.TrimPrefix(name, "app-"), ".")
	parts := slices.Compact(slices.Sorted(strings.SplitSeq(stem, "_")))
	if joinedAddress(parts) != "/aset/"+name {
		return nil
	}
	for _, part := range parts {
		style, err := fs.ReadFile(files, path.Base(PartFiles[part+".css"]))
		if err != nil {
			return nil
		}
		styles = append(styles, style...)
	}
	return styles
}

func sendStyles(w http.ResponseWriter, r *http.Request, styles []byte) {
	w.Header().Set("Content-Type", MediaTypeOf(".css"))
	if acceptsEncoding(r, "gzip") {
		var packed bytes.Buffer
		z, _ := gzip.NewWriterLevel(&packed, gzip.BestCompression) // fails only for an unknown level
		_, _ = z.Write(styles)                                     // a buffer takes all
		_ = z.Close()
		w.Header().Set("Content-Encoding", "gzip")
		styles = packed.Bytes()
	}
	_, _ = w.Write(styles) // fails only if the reader has gone
}
