package backup

import (
	"bytes"
	"context"
	"log/slog"
	"strings"
	"testing"
)

// documentBytes fit into one encrypted chunk, which is the last write of a backup.
const documentBytes = 20_000

// A watchedFile calls whole after that write.
type watchedFile struct {
	file  bytes.Buffer
	whole func()
}

func (w *watchedFile) Write(b []byte) (int, error) {
	if len(b) > documentBytes {
		defer w.whole()
	}
	return w.file.Write(b)
}

func TestAFinishedDownloadOutlivesAFailedWrite(t *testing.T) {
	o := newOffice(t)
	o.upload("a", documentBytes)
	var log strings.Builder
	o.Log = slog.New(slog.NewTextHandler(&log, nil))
	k := &Service{folder: o.Folder, bell: make(chan struct{}, 1)}
	var sound bytes.Buffer
	must(t, k.download(t.Context(), &sound, o.recipient))
	first, _ := lastBackups(o.Folder)

	o.pass(1)
	ctx, refuseWrites := context.WithCancel(t.Context())
	defer refuseWrites()
	late := &watchedFile{whole: refuseWrites}
	must(t, k.download(ctx, late, o.recipient))
	if noted, _ := lastBackups(o.Folder); first.IsZero() || !noted.Equal(first) || !strings.Contains(log.String(), "could not note") {
		t.Errorf("noted %v, then %v; the log has %q", first, noted, log.String())
	}
	if late.file.Len() < sound.Len() {
		t.Errorf("the file has %d bytes, and an earlier one %d", late.file.Len(), sound.Len())
	}
}
