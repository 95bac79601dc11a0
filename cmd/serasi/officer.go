package main

import (
	"cmp"
	"context"
	"os"

	"github.com/spf13/cobra"

	"serasi/cmd/internal/officercmd"
	"serasi/node"
	"serasi/node/client"
	"serasi/node/council"
	"serasi/node/officer"
)

func (a *app) officerVerb() *cobra.Command {
	short := a.t("Petugas federasi: kunci, permintaan dan jawaban", "Federation officers: keys, requests and answers")
	return a.group("officer", short, append(a.officerTerminal().Commands(), a.officerSubmit())...)
}

// officerTerminal gives the commands that serasi-officer also has this program's prompts and exit codes.
func (a *app) officerTerminal() officercmd.Terminal {
	exit := func(code int) func(string, error) error {
		return func(name string, err error) error {
			words, _ := node.Explain(a.lang, err)
			return &failure{code: code, words: name + ": " + cmp.Or(words, reason(err)), cause: err}
		}
	}
	return officercmd.Terminal{
		Language: a.lang, Stdin: a.stdin, Stdout: a.stdout,
		Tell: a.tell, Facts: a.facts, Need: a.need, Secret: a.secret, NewSecret: a.newSecret, Confirm: a.confirm,
		BadInput: exit(exitUsage), NotAllowed: exit(exitNotAllowed),
	}
}

// newOfficer writes a key under a passphrase to path and its public half to
// path.pub. Nothing is overwritten. The flags are those that a fault names.
func (a *app) newOfficer(path, pathFlag, passFile, flag string) (node.OfficerKey, error) {
	in := officercmd.NewKey{Path: path, PathFlag: pathFlag, PassphraseFile: passFile, PassphraseFlag: flag}
	key, err := a.officerTerminal().CreateKey(in)
	if err == nil {
		a.created = append(a.created, path, path+".pub")
	}
	return key, err
}

// noKeyAt refuses a path at which a key or its public half would be overwritten.
func (a *app) noKeyAt(path string) error {
	for _, p := range []string{path, path + ".pub"} {
		if _, err := os.Lstat(p); err == nil {
			return failed(p + ": " + a.t("sudah ada", "exists already"))
		}
	}
	return nil
}

func (a *app) requestFlag(cmd *cobra.Command, file *string) {
	cmd.Flags().StringVar(file, "request", "", a.t("tulis permintaan bagi para petugas federasi ke berkas ini; - untuk stdout",
		"write the request for the federation officers to this file; - for stdout"))
}

// newRequest returns a request that names today's officers, and has nothing to sign yet.
func newRequest(ctx context.Context, c *client.Client) (officer.Request, error) {
	realm, err := c.Federation(ctx)
	request := officer.Request{Council: councilOfRealm(realm)}
	for _, o := range realm.Officers {
		if o.SignedName != "" {
			request.Names = append(request.Names, o.SignedName)
		}
	}
	return request, err
}

func councilOfRealm(realm client.Realm) council.Council {
	today := council.Council{Federation: realm.ID, K: realm.K}
	for _, o := range realm.Officers {
		today.Officers = append(today.Officers, o.Public)
	}
	return today
}

// requestTexts writes the request for a release or a circular.
func (a *app) requestTexts(ctx context.Context, c *client.Client, path string, file []byte, texts ...council.Text) error {
	request, err := newRequest(ctx, c)
	if err != nil {
		return err
	}
	request.Texts, request.File = texts, file
	return a.writeRequest(request, path)
}

// writeRequest shows a request as the officers will see it, writes it, and says whom to send it to.
func (a *app) writeRequest(request officer.Request, path string) error {
	if _, err := a.officerTerminal().Show(request); err != nil {
		return err
	}
	var err error
	if path == "-" {
		path = "FILE"
		_, err = a.stdout.Write(request.Encode())
	} else {
		err = writeFile(path, request.Encode(), 0o644)
	}
	if err != nil {
		return usage("--request", "%s", reason(err))
	}
	a.tell(a.t("Kirim permintaan ini kepada para petugas federasi. Di laptopnya masing-masing: serasi officer sign %s",
		"Send this request to the federation officers. Each runs on their own laptop: serasi officer sign %s"), path)
	names := officer.FindNames(request.Names...)
	for _, key := range request.Council.Officers {
		a.tell("  %s", names.Label(key))
	}
	return nil
}

// thenSubmit names the command that follows a request, unless writing it has failed.
func (a *app) thenSubmit(err error, flags ...string) error {
	if err == nil {
		a.next(append([]string{"officer", "submit", "*" + officer.AnswerSuffix}, flags...)...)
	}
	return err
}
