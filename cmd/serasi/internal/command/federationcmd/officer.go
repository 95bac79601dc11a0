package federationcmd

import (
	"cmp"
	"context"

	"github.com/spf13/cobra"

	"serasi/cmd/internal/officercmd"
	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/node/client"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/officer"
)

func (a Commands) OfficerCommand() *cobra.Command {
	short := a.T("Admin pusat: kunci, permintaan dan jawaban", "Federation officers: keys, requests and answers")
	return a.Group("officer", short, append(a.officerTerminal().Commands(), a.officerSubmit())...)
}

// officerTerminal gives the commands that serasi-officer also has this program's prompts and exit codes.
func (a Commands) officerTerminal() officercmd.Terminal {
	failWith := func(code int) func(string, error) error {
		return func(name string, err error) error {
			words, _ := cli.ErrorWords(a.Language(), err)
			return &exit.Error{Code: code, Message: name + ": " + cmp.Or(words, exit.Reason(err)), Cause: err}
		}
	}
	return officercmd.Terminal{
		Language: a.Lang, Stdin: a.Stdin, Stdout: a.Stdout,
		Tell: a.Tell, Facts: a.Facts, Need: a.Need, UndecodedSecret: a.UndecodedSecret, NewSecret: a.NewSecret, Confirm: a.Confirm,
		BadInput: failWith(exit.Usage), NotAllowed: failWith(exit.NotAllowed), AddToJSON: a.AddToJSON,
	}
}

// NewOfficer writes a key under a passphrase to path and its public half to
// path.pub. Nothing is overwritten. The flags are those that a fault names.
func (a Commands) NewOfficer(path, pathFlag, passFile, flag string) (officer.Key, error) {
	in := officercmd.NewKey{Path: path, PathFlag: pathFlag, PassphraseFile: passFile, PassphraseFlag: flag}
	key, err := a.officerTerminal().CreateKey(in)
	if err == nil {
		a.CreatedFiles = append(a.CreatedFiles, path, path+".pub")
	}
	return key, err
}

func (a Commands) requestFlag(cmd *cobra.Command, file *string) {
	cmd.Flags().StringVar(file, "request", "", a.T("tulis permintaan bagi admin pusat ke berkas ini; - untuk stdout",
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

func councilOfRealm(realm client.Realm) multisig.Council {
	today := multisig.Council{Federation: realm.ID, K: realm.K}
	for _, o := range realm.Officers {
		today.Officers = append(today.Officers, o.Public)
	}
	return today
}

// requestTexts writes the request for a release or a circular.
func (a Commands) requestTexts(ctx context.Context, c *client.Client, path string, file []byte, texts ...multisig.Text) error {
	request, err := newRequest(ctx, c)
	if err != nil {
		return err
	}
	request.Texts, request.File = texts, file
	return a.writeRequest(request, path)
}

// writeRequest shows a request as the officers will see it, writes it, and says whom to send it to.
func (a Commands) writeRequest(request officer.Request, path string) error {
	if _, err := a.officerTerminal().Show(request); err != nil {
		return err
	}
	a.AddToJSON("fingerprint", request.Fingerprint())
	var err error
	if path == "-" {
		path = "FILE"
		_, err = a.Stdout.Write(request.Encode())
	} else {
		err = files.Write(path, request.Encode(), 0o644)
	}
	if err != nil {
		return exit.Usagef("--request", "%s", exit.Reason(err))
	}
	a.Tell(a.T("Kirim permintaan ini kepada admin pusat. Di laptopnya masing-masing: serasi officer sign %s",
		"Send this request to the federation officers. Each runs on their own laptop: serasi officer sign %s"), path)
	names := officer.FindNames(request.Names...)
	for _, key := range request.Council.Officers {
		a.Tell("  %s", names.Label(key))
	}
	return nil
}

// thenSubmit names the command that follows a request, unless writing it has failed.
func (a Commands) thenSubmit(err error, flags ...string) error {
	if err == nil {
		a.SuggestNext(append([]string{"officer", "submit", "*" + officer.AnswerSuffix}, flags...)...)
	}
	return err
}
