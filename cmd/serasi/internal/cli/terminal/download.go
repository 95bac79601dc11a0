package terminal

import (
	"errors"
	"fmt"
	"io"
	"os"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
)

// Download writes a stream to a file that is whole or not there.
func (t *Terminal) Download(r io.Reader, path string) (n int64, err error) {
	tmp := path + ".part"
	f, err := os.OpenFile(tmp, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return 0, exit.Usagef("FILE", "%s", exit.Reason(err))
	}
	var out io.Writer = f
	if t.Colour && !t.Plain && t.Output == "table" {
		shown := &progressLine{to: t.Stderr, what: t.T("mencadangkan", "backing up")}
		defer shown.erase()
		out = io.MultiWriter(f, shown)
	}
	n, err = io.Copy(out, r)
	if err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return n, errors.Join(err, os.Remove(tmp))
	}
	return n, files.Rename(tmp, path)
}

// A progressLine shows on a terminal how much was written to it.
type progressLine struct {
	to    io.Writer
	what  string
	bytes int64
	shown string
}

func (p *progressLine) Write(b []byte) (int, error) {
	p.bytes += int64(len(b))
	if line := fmt.Sprintf("\r%s: %.1f MB", p.what, float64(p.bytes)/1e6); line != p.shown {
		p.shown = line
		_, _ = io.WriteString(p.to, line) // the backup counts, not the terminal
	}
	return len(b), nil
}

func (p *progressLine) erase() { _, _ = io.WriteString(p.to, "\r\x1b[K") }
