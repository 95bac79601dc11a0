package caseload

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/input/photo"
)

// contentToStore removes the GPS position from an uploaded picture. The exact content of a lost document stays as
// it is, because its digest is on record here and at other balai.
func contentToStore(upload io.Reader, media string, lost []domain.Document) (io.Reader, error) {
	if !photo.IsPicture(media) {
		return upload, nil
	}
	content, err := io.ReadAll(upload)
	if err != nil {
		return nil, fmt.Errorf("receive the document: %w", err)
	}
	digest := fmt.Sprintf("%x", sha256.Sum256(content))
	if !slices.ContainsFunc(lost, func(d domain.Document) bool { return d.Digest == digest }) {
		content = photo.WithoutPosition(content)
	}
	return bytes.NewReader(content), nil
}
