package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"golang.org/x/term"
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

// untilDone is stdin for all verbs: whatever waits for it ends with ctx.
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

// need fills *value by asking, unless its flag did.
func (a *app) need(value *string, flag, question string) error {
	if strings.TrimSpace(*value) != "" {
		return nil
	}
	line, err := a.ask(flag, question)
	if err != nil {
		return err
	}
	if *value = strings.TrimSpace(line); *value == "" {
		return usage("--"+flag, "%s", a.t("wajib diisi", "is needed"))
	}
	return nil
}

func (a *app) ask(flag, question string) (string, error) {
	if a.noInput {
		return "", usage("--"+flag, "%s", a.t("wajib diisi (--no-input)", "is needed (--no-input)"))
	}
	a.say("%s: ", question)
	line, err := a.stdin.ReadString('\n')
	if errors.Is(err, io.EOF) && line != "" {
		err = nil
	}
	if err != nil {
		a.tell("")
		if errors.Is(err, context.Canceled) {
			return "", err
		}
		return "", usage("--"+flag, "%s", a.t("wajib diisi; tidak ada yang menjawab", "is needed; nobody answers"))
	}
	return strings.TrimRight(line, "\r\n"), nil
}

// secret reads a secret from a file, or from stdin if the file is -, or asks.
func (a *app) secret(path, flag, question string) ([]byte, error) {
	switch path {
	case "":
		return a.askSecret(flag, question)
	case "-":
		b, err := io.ReadAll(io.LimitReader(a.stdin, 64<<10))
		if errors.Is(err, context.Canceled) {
			return nil, err
		}
		if err != nil || len(b) == 0 {
			return nil, usage("--"+flag, "%s", a.t("stdin kosong", "stdin is empty"))
		}
		return firstLine(b), nil
	default:
		b, err := os.ReadFile(path)
		if err != nil {
			return nil, usage("--"+flag, "%s", reason(err))
		}
		if b = firstLine(b); len(b) == 0 {
			return nil, usage("--"+flag, "%s", a.t("berkas itu kosong", "that file is empty"))
		}
		return b, nil
	}
}

func (a *app) askSecret(flag, question string) ([]byte, error) {
	if a.noInput || a.typed == nil {
		line, err := a.ask(flag, question)
		return []byte(line), err
	}
	fd := int(a.typed.Fd())
	echoing, err := term.GetState(fd)
	if err != nil {
		return nil, fmt.Errorf("read from the terminal: %w", err)
	}
	a.say("%s: ", question)
	b, err := await(a.verb.Context(), func() ([]byte, error) { return term.ReadPassword(fd) })
	err = errors.Join(err, term.Restore(fd, echoing)) // ReadPassword does it only when it returns
	a.tell("")
	if err != nil {
		return nil, fmt.Errorf("read from the terminal: %w", err)
	}
	return b, nil
}

// newSecret is secret for one that is being chosen: typed twice.
func (a *app) newSecret(path, flag, question string) ([]byte, error) {
	first, err := a.secret(path, flag, question)
	if err != nil || path != "" || a.typed == nil || len(first) == 0 {
		return first, err
	}
	again, err := a.askSecret(flag, a.t("Sekali lagi", "Once more"))
	if err == nil && string(again) != string(first) {
		return nil, usage("--"+flag, "%s", a.t("kedua ketikan berbeda", "the two are not alike"))
	}
	return first, err
}

// confirm asks for one word before something that is hard to undo.
func (a *app) confirm(word, question string) error {
	if a.yes {
		return nil
	}
	line, err := a.ask("yes", fmt.Sprintf(a.t("%s Ketik %s untuk melanjutkan", "%s Type %s to go on"), question, word))
	if err != nil {
		return err
	}
	if strings.TrimSpace(line) != word {
		return failed(a.t("tidak jadi; tidak ada yang berubah", "stopped; nothing has changed"))
	}
	return nil
}

// firstLine drops the line break that editors leave behind.
func firstLine(b []byte) []byte {
	s, _, _ := strings.Cut(string(b), "\n")
	return []byte(strings.TrimRight(s, "\r"))
}

// reason is what a failed file operation says, without its verb.
func reason(err error) string {
	if path, ok := errors.AsType[*os.PathError](err); ok {
		return path.Path + ": " + path.Err.Error()
	}
	return err.Error()
}
