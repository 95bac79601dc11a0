package federationcmd

import (
	"cmp"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
)

// Invitation finds the text of an invitation: typed, in a file, or on stdin.
func (a Commands) Invitation(args []string) (string, error) {
	text := cmp.Or(args...)
	switch {
	case text == "":
		err := a.Need(&text, "invitation", a.T("Tempel undangan", "Paste the invitation"))
		return text, err
	case text == "-":
		b, err := a.Secret("-", "invitation", "")
		return string(b), err
	case strings.HasPrefix(text, "@"):
		b, err := files.ReadText(text[1:])
		if err != nil {
			return "", exit.Usagef("INVITATION", "%s", a.Reason(err))
		}
		return strings.TrimSpace(string(b)), nil
	}
	return text, nil
}

// InvitationFlag adds the flag for a node whose keys the federation no longer accepts. The
// result returns the text of the invitation, or nothing.
func (a Commands) InvitationFlag(cmd *cobra.Command) (text func() (string, error)) {
	given := cmd.Flags().String("invitation", "", a.T("undangan baru (atau @BERKAS), bila balai ini dicabut atau kunci tandanya diganti sesudah itu",
		"a new invitation (or @FILE), if this balai was revoked or its signing key replaced since"))
	return func() (string, error) {
		if *given == "" {
			return "", nil
		}
		return a.Invitation([]string{*given})
	}
}

// NewInvitationAdvice follows a failure that may come from the invitation or from the balai that sent it.
func (a Commands) NewInvitationAdvice() string {
	return a.T("Bila undangannya tidak diterima, telepon balai yang mengundang, dan minta undangan baru.",
		"If the invitation was not taken, phone the balai that sent it, and ask for a new invitation.")
}
