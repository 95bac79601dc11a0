package fieldwork

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"time"

	"serasi/node/domain"
)

// The format of a file of entries. Such a file never expires, so every release must read version 1.
const (
	entryFileFormat  = "serasi field entries"
	entryFileVersion = 1
)

// Limits of a file of entries. A phone that holds more saves several files.
const (
	maxEntryFile   = 25 << 20
	maxFileEntries = 2000
	maxSealedEntry = 1 << 20 // as much as a request with one entry
)

// An EntryFile holds what a phone could not send, in the order of sending.
type EntryFile struct {
	Format  string      `json:"format"`
	Version int         `json:"version"`
	Saved   time.Time   `json:"saved"` // by the phone's clock
	Entries fileEntries `json:"entries"`
}

type fileEntry struct {
	Writer domain.UserID `json:"writer"`
	Sealed string        `json:"sealed"`
}

type fileEntries []fileEntry

var (
	errNoEntryFile    = domain.JoinFieldErrors(domain.FieldError{Field: "file", Words: "is no complete file of entries from the field"})
	errLaterEntryFile = domain.JoinFieldErrors(
		domain.FieldError{Field: "file", Words: "was saved by a later release; upgrade this node first"},
	)
	errLargeEntryFile = domain.JoinFieldErrors(domain.FieldError{Field: "file", Words: "is larger than 25 MiB"})
)

// UnmarshalJSON stops at the limit, because millions of empty entries would take far more memory than their file.
func (list *fileEntries) UnmarshalJSON(text []byte) error {
	decoder := json.NewDecoder(bytes.NewReader(text))
	if first, err := decoder.Token(); err != nil || first != json.Delim('[') {
		return errNoEntryFile
	}
	for decoder.More() {
		var e fileEntry
		if err := decoder.Decode(&e); err != nil {
			return err
		}
		if len(*list) == maxFileEntries || len(e.Sealed) > maxSealedEntry {
			return errNoEntryFile
		}
		*list = append(*list, e)
	}
	return nil
}

// ParseEntryFile opens no seal. The error is Invalid for anything but a whole file of a known version.
func ParseEntryFile(from io.Reader) (EntryFile, error) {
	text, err := io.ReadAll(io.LimitReader(from, maxEntryFile+1))
	if err != nil {
		return EntryFile{}, err
	}
	if len(text) > maxEntryFile {
		return EntryFile{}, errLargeEntryFile
	}
	var header struct { // apart, because the rest of a later version may have any shape
		Format  string `json:"format"`
		Version int    `json:"version"`
	}
	if json.Unmarshal(text, &header) != nil || header.Format != entryFileFormat {
		return EntryFile{}, errNoEntryFile
	}
	if header.Version > entryFileVersion {
		return EntryFile{}, errLaterEntryFile
	}
	var file EntryFile
	if json.Unmarshal(text, &file) != nil || file.Version != entryFileVersion || len(file.Entries) == 0 {
		return EntryFile{}, errNoEntryFile
	}
	return file, nil
}

// An UploadResult counts the entries of a file, including those that had arrived before.
type UploadResult struct {
	Filed   int
	Waiting int // or their person was erased
	Refused int // damaged, or sealed for another balai
}

// Upload receives each entry of a file as if the phone had sent it. After an error, the same file can be uploaded again.
func (s *Service) Upload(ctx context.Context, by domain.Actor, from io.Reader) (UploadResult, error) {
	err := s.cfg.ReadVia(ctx, by, domain.AddToCase, ofEntry, func(r *domain.GuardedTx) error { return mayEver(r, by) })
	if err != nil {
		return UploadResult{}, err
	}
	file, err := ParseEntryFile(from)
	if err != nil {
		return UploadResult{}, err
	}
	// A file may be days old, so only a clock that is ahead shows in it.
	clock := s.cfg.Now()
	if file.Saved.After(clock) {
		clock = file.Saved
	}
	var result UploadResult
	for _, e := range file.Entries {
		receipt, err := s.Receive(ctx, by, SealedEntry{Writer: e.Writer, Sealed: e.Sealed, Clock: clock})
		switch {
		case errors.Is(err, domain.Invalid):
			result.Refused++
		case err != nil:
			return UploadResult{}, err
		case receipt.Filed:
			result.Filed++
		default:
			result.Waiting++
		}
	}
	return result, nil
}
