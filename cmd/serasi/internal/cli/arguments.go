package cli

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"mime"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/client"
)

// CaseID finds a case by its id, its number, or the whole name of its person if nobody
// else here is called so.
func (a *App) CaseID(ctx context.Context, c *client.Client, ref string) (string, error) {
	if IsID(ref) {
		return ref, nil
	}
	p, err := c.SearchCases(ctx, client.SearchInput{Q: ref, Limit: new(20)})
	if err != nil {
		return "", err
	}
	for _, card := range p.Items {
		if strings.EqualFold(card.Number, ref) {
			return card.ID, nil
		}
	}
	similar := len(p.Items)
	hasShut := slices.ContainsFunc(p.Items, func(card client.Card) bool { return card.Shut })
	named := slices.DeleteFunc(p.Items, func(card client.Card) bool { return !strings.EqualFold(card.Name, ref) })
	if len(named) == 1 {
		return named[0].ID, nil
	}
	var why string
	switch {
	case len(named) > 1:
		why = a.T("beberapa kasus di sini memakai nama itu; sebutkan nomor kasusnya",
			"several cases here have that name; give the case number")
	case hasShut: // its card shows no name that could be compared
		why = a.T("kasus yang ditemukan mungkin tidak boleh Anda buka; minta akses kepada penanggung jawabnya, atau sebutkan nomor kasusnya",
			"a search finds a case that you may not open; ask its lead for access, or give the number of the case that you mean")
	case similar > 0: // a command that acts on a guess could transfer the wrong person
		why = a.T("ada kasus yang mirip, tetapi sebutkan nama lengkapnya atau nomor kasusnya",
			"a search finds similar cases, but this needs the whole name or the case number")
	default:
		why = a.T("tidak ada kasus dengan nomor atau nama itu di sini", "there is no case with that number or name here")
	}
	return "", &exit.Error{
		Code:    exit.Failed,
		Message: why,
		Hint:    a.T("Cari: ", "Look for it: ") + a.CommandLine("case", "find", "NAMA"),
	}
}

// OnCase runs do with the id of the case that the first argument names.
func (a *App) OnCase(do Action[string]) RunFunc { return OnRecord(a, a.CaseID, do) }

// WithCaseIDs turns the first n arguments, which name cases, into their ids.
func (a *App) WithCaseIDs(n int, do Action[[]string]) Action[[]string] {
	return func(ctx context.Context, c *client.Client, args []string) (err error) {
		for i := range n {
			if args[i], err = a.CaseID(ctx, c, args[i]); err != nil {
				return err
			}
		}
		return do(ctx, c, args)
	}
}

// OnlyMatch returns the one record that a short name stands for.
func OnlyMatch[T any](a *App, found []T, noun string) (none T, _ error) {
	if len(found) == 1 {
		return found[0], nil
	}
	return none, &exit.Error{
		Code:    exit.Failed,
		Message: a.T("tidak ada yang bernama itu, atau ada beberapa", "nothing has that name, or several have"),
		Hint:    a.T("Lihat: ", "See: ") + a.CommandLine(noun, "list", "-o", "json"),
	}
}

// ParseTime reads a time with its zone, or a day.
func ParseTime(a *App, flag, s string) (time.Time, error) {
	if s == "" {
		return time.Time{}, nil
	}
	if t, err := time.Parse(time.RFC3339, s); err == nil {
		return t, nil
	}
	if t, err := time.ParseInLocation("2006-01-02", s, a.Zone()); err == nil {
		return t, nil
	}
	return time.Time{}, exit.Usagef("--"+flag, "%q: %s", s, a.T("tulis 2026-11-02 atau 2026-11-02T09:00:00+07:00", "write 2026-11-02 or 2026-11-02T09:00:00+07:00"))
}

// DocumentFile prepares an upload. The name of the file only tells the media type; it is
// not sent.
func DocumentFile(name string, content []byte) client.File {
	media := cmp.Or(mime.TypeByExtension(filepath.Ext(name)), http.DetectContentType(content))
	return client.File{Media: media, Content: bytes.NewReader(content)}
}

// CannotOpen is the usage error for a file argument that cannot be read.
func (a *App) CannotOpen(path string, cause error) error {
	words := fmt.Sprintf(a.T("berkas %s tidak dapat dibuka", "the file %s cannot be opened"), path)
	return &exit.Error{Code: exit.Usage, Message: words, Cause: cause}
}

// CheckNoKeyAt refuses a path at which a key or its public half would be overwritten.
func (a *App) CheckNoKeyAt(path string) error {
	for _, p := range []string{path, path + ".pub"} {
		if _, err := os.Lstat(p); err == nil {
			return exit.New(p + ": " + a.T("sudah ada", "exists already"))
		}
	}
	return nil
}
