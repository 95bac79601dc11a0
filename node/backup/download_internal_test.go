package backup

import (
	"bytes"
	"log/slog"
	"strings"
	"testing"
)

// diskFiller leaves no room on the node's disk from the first byte of a download on.
type diskFiller struct {
	office *office
	file   bytes.Buffer
}

func (d *diskFiller) Write(b []byte) (int, error) {
	d.office.free.Store(0)
	return d.file.Write(b)
}

func TestAFinishedDownloadOutlivesAFailedWrite(t *testing.T) {
	o := newOffice(t)
	o.upload("a", 1000)
	var log strings.Builder
	o.Log = slog.New(slog.NewTextHandler(&log, nil))
	k := &Keeper{folder: o.Folder, bell: make(chan struct{}, 1)}
	var sound bytes.Buffer
	must(t, k.download(t.Context(), &sound, o.recipient))
	first, _ := lastBackups(o.Folder)

	o.pass(1)
	failing := &diskFiller{office: o}
	must(t, k.download(t.Context(), failing, o.recipient))
	if noted, _ := lastBackups(o.Folder); first.IsZero() || !noted.Equal(first) || !strings.Contains(log.String(), "could not note") {
		t.Errorf("noted %v, then %v; the log has %q", first, noted, log.String())
	}
	if failing.file.Len() < sound.Len() {
		t.Errorf("the file has %d bytes, and an earlier one %d", failing.file.Len(), sound.Len())
	}
	o.free.Store(1 << 40)
}
