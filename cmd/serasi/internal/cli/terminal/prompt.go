package terminal

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"golang.org/x/term"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/domain"
	"serasi/node/domain/input/textfile"
)

// Every question has a flag that answers it, and --no-input asks none. Secrets
// come from a file or from stdin, never from the command line.

// await returns what wait does, or at once when ctx ends, which is what Ctrl-C does. No read of
// stdin can be cancelled, so that one is left to the end of the process.
func await(ctx context.Context, wait func() ([]byte, error)) ([]byte, error) {
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	var b []byte
	done := make(chan error, 1)
	go func() {
		var err error
		b, err = wait()
		done <- err
	}()
	select {
	case err := <-done:
		return b, err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// UntilDone returns a reader whose reads end when ctx does.
func UntilDone(ctx context.Context, from io.Reader) io.Reader { return untilDone{ctx, from} }

type untilDone struct {
	ctx  context.Context
	from io.Reader
}

func (u untilDone) Read(p []byte) (int, error) {
	b, err := await(u.ctx, func() ([]byte, error) {
		own := make([]byte, len(p)) // p is the caller's again when ctx ends
		n, err := u.from.Read(own)
		return own[:n], err
	})
	return copy(p, b), err
}

// Need fills *value by asking, unless its flag did.
func (t *Terminal) Need(value *string, flag, question string) error {
	for strings.TrimSpace(*value) == "" {
		line, err := t.Ask(flag, question)
		if err != nil {
			return err
		}
		*value = strings.TrimSpace(line)
		if *value != "" {
			break
		}
		if !t.Interactive() { // the next line of a script answers another question, and may be a password
			return exit.Usagef("--"+flag, "%s", t.T("wajib diisi", "is needed"))
		}
		t.Tell("%s", t.T("Ini wajib diisi. Ctrl-C membatalkan perintah.", "This needs an answer. Ctrl-C ends the command."))
	}
	return nil
}

// Ask reads one line. If nobody can answer, the error names the flag that would.
func (t *Terminal) Ask(flag, question string) (string, error) {
	if t.NoInput {
		return "", exit.Usagef("--"+flag, "%s", t.T("wajib diisi (--no-input)", "is needed (--no-input)"))
	}
	t.say("%s: ", question)
	line, err := t.Stdin.ReadString('\n')
	if errors.Is(err, io.EOF) && line != "" {
		err = nil
	}
	if err != nil {
		t.Tell("")
		if errors.Is(err, context.Canceled) {
			return "", err
		}
		return "", exit.Usagef("--"+flag, "%s", t.T("wajib diisi; tidak ada yang menjawab", "is needed; nobody answers"))
	}
	return strings.TrimRight(line, "\r\n"), nil
}

// Secret reads a secret from a file, or from stdin if the file is -, or asks. It returns the first line as UTF-8.
func (t *Terminal) Secret(path, flag, question string) ([]byte, error) {
	given, err := t.UndecodedSecret(path, flag, question)
	if err != nil {
		return nil, err
	}
	secret, err := textfile.Secret(given)
	if err != nil {
		return nil, exit.Usagef("--"+flag, "%s", t.Reason(err))
	}
	return secret, nil
}

// Reason is exit.Reason in the terminal's language.
func (t *Terminal) Reason(err error) string { return domain.Language(t.Lang).Words(exit.Reason(err)) }

// UndecodedSecret is Secret for opening an existing key or account. It returns all bytes as they were given, because
// each of their textfile.SecretForms may be the one that fits.
func (t *Terminal) UndecodedSecret(path, flag, question string) ([]byte, error) {
	switch path {
	case "":
		return t.AskSecret(flag, question)
	case "-":
		b, err := io.ReadAll(io.LimitReader(t.Stdin, 64<<10))
		if errors.Is(err, context.Canceled) {
			return nil, err
		}
		if err != nil || len(b) == 0 {
			return nil, exit.Usagef("--"+flag, "%s", t.T("stdin kosong", "stdin is empty"))
		}
		return b, nil
	default:
		b, err := os.ReadFile(path)
		if err != nil {
			return nil, exit.Usagef("--"+flag, "%s", exit.Reason(err))
		}
		if len(textfile.SecretForms(b)[0]) == 0 {
			return nil, exit.Usagef("--"+flag, "%s", t.T("berkas itu kosong", "that file is empty"))
		}
		return b, nil
	}
}

// AskSecret is Ask without echo.
func (t *Terminal) AskSecret(flag, question string) ([]byte, error) {
	if t.NoInput || t.Keyboard == nil {
		line, err := t.Ask(flag, question)
		return []byte(line), err
	}
	fd := int(t.Keyboard.Fd())
	echoing, err := term.GetState(fd)
	if err != nil {
		return nil, fmt.Errorf("read from the terminal: %w", err)
	}
	t.say("%s: ", question)
	b, err := await(t.ctx, func() ([]byte, error) { return term.ReadPassword(fd) })
	restoreErr := term.Restore(fd, echoing) // ReadPassword does it only when it returns
	err = errors.Join(err, restoreErr)
	t.Tell("")
	if err != nil {
		return nil, fmt.Errorf("read from the terminal: %w", err)
	}
	return b, nil
}

// NewSecret is Secret for one that is being chosen: typed twice.
func (t *Terminal) NewSecret(path, flag, question string) ([]byte, error) {
	first, err := t.Secret(path, flag, question)
	if err != nil || path != "" || t.Keyboard == nil || len(first) == 0 {
		return first, err
	}
	again, err := t.Secret("", flag, t.T("Sekali lagi", "Once more"))
	if err == nil && string(again) != string(first) {
		return nil, exit.Usagef("--"+flag, "%s", t.T("kedua ketikan berbeda", "the two are not alike"))
	}
	return first, err
}

// Confirm asks for one word before something that is hard to undo.
func (t *Terminal) Confirm(word, question string) error {
	if t.Yes {
		return nil
	}
	line, err := t.Ask("yes", fmt.Sprintf(t.T("%s Ketik %s untuk melanjutkan", "%s Type %s to go on"), question, word))
	if err != nil {
		return err
	}
	if strings.TrimSpace(line) != word {
		return exit.New(t.T("tidak jadi; tidak ada yang berubah", "stopped; nothing has changed"))
	}
	return nil
}

// Interactive reports whether a person can be asked without eating a script's input.
func (t *Terminal) Interactive() bool { return t.Attended && !t.NoInput }
