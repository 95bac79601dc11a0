package accountcmd

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/node/client"
)

// FactorCommand sets up a second factor for whoever knows the password: the way
// in for accounts whose role must have one, from a machine without a browser. It
// shows a secret and asks for the first code; with --first it takes that code for
// the secret that was shown last. It ends signed in.
func (a Commands) FactorCommand() *cobra.Command {
	var l cli.Login
	var first string
	var stepUp bool
	cmd := &cobra.Command{
		Use: "second-factor", Aliases: []string{"faktor-kedua"}, Args: cobra.NoArgs,
		Short: a.T("Aktifkan kode OTP untuk akun sendiri", "Set up a second factor for your own account"),
		RunE: a.AsGuest(func(ctx context.Context, c *client.Client, _ []string) error {
			password, err := a.AskPassword(&l)
			if err != nil {
				return err
			}
			if first == "" {
				factor, err := cli.WithPassword(ctx, a.App, password, func(password string) (client.SecondFactor, error) {
					return c.StartSecondFactor(ctx, client.StartSecondFactorInput{Login: l.Name, Password: password, Code: l.Code})
				})
				if err != nil {
					return err
				}
				if a.NoInput {
					a.Tell("%s", a.T("Masukkan rahasia ini ke aplikasi autentikator.", "Enter this secret in an authenticator app."))
					a.SuggestNext("second-factor", "--login", l.Name, "--first", "123456")
					return a.Show(factor, a.Columns("RAHASIA|ALAMAT", "SECRET|ADDRESS"), [][]string{{factor.Secret, factor.Address}})
				}
				a.showFactor(factor.Address, factor.Secret)
				if err := a.Need(&first, "first", a.T("Kode pertama dari aplikasi", "First code of the app")); err != nil {
					return err
				}
			}
			kept, err := cli.WithPassword(ctx, a.App, password, func(password string) (client.RecoveryCodes, error) {
				in := client.ConfirmSecondFactorInput{Login: l.Name, Password: password, Code: l.Code, First: first, StepUp: stepUp}
				return c.ConfirmSecondFactor(ctx, in)
			})
			if err != nil {
				return err
			}
			err = a.showCodes(kept.Recovery, map[string]any{"recovery": kept.Recovery})
			// The node has made the new sign-in, so it is saved even if the codes could not be shown.
			saveErr := a.saveNewSignIn(kept.SignedIn, l.Name)
			return errors.Join(err, saveErr)
		}),
	}
	a.LoginFlags(cmd, &l)
	cmd.Flags().StringVar(&first, "first", "", a.T("kode pertama dari aplikasi, untuk rahasia yang terakhir ditampilkan", "first code of the app, for the secret shown last"))
	cmd.Flags().BoolVar(&stepUp, "step-up", false, a.T("masuk dengan token yang boleh mengonfirmasi (kepala balai)", "sign in with a token that may confirm (kepala balai)"))
	return cmd
}
