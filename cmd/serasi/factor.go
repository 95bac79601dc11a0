package main

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

// factorVerb sets up a second factor for whoever knows the password: the way
// in for accounts whose role must have one, from a machine without a browser. It
// shows a secret and asks for the first code; with --first it takes that code for
// the secret that was shown last. It ends signed in.
func (a *app) factorVerb() *cobra.Command {
	var l login
	var first string
	var stepUp bool
	cmd := &cobra.Command{
		Use: "second-factor", Aliases: []string{"faktor-kedua"}, Args: cobra.NoArgs,
		Short: a.t("Aktifkan kode kedua untuk akun sendiri", "Set up a second factor for your own account"),
		RunE: a.asGuest(func(ctx context.Context, c *client.Client, _ []string) error {
			password, err := a.askPassword(&l)
			if err != nil {
				return err
			}
			if first == "" {
				factor, err := c.StartSecondFactor(ctx, client.StartSecondFactorInput{
					Login:    l.name,
					Password: password,
					Code:     l.code,
				})
				if err != nil {
					return err
				}
				if a.noInput {
					a.tell("%s", a.t("Masukkan rahasia ini ke aplikasi autentikator.", "Enter this secret in an authenticator app."))
					a.next("second-factor", "--login", l.name, "--first", "123456")
					return a.show(factor, a.columns("RAHASIA|ALAMAT", "SECRET|ADDRESS"), [][]string{{factor.Secret, factor.Address}})
				}
				a.showFactor(factor.Address, factor.Secret)
				if err := a.need(&first, "first", a.t("Kode pertama dari aplikasi", "First code of the app")); err != nil {
					return err
				}
			}
			in := client.ConfirmSecondFactorInput{
				Login:    l.name,
				Password: password,
				Code:     l.code,
				First:    first,
				StepUp:   stepUp,
			}
			kept, err := c.ConfirmSecondFactor(ctx, in)
			if err != nil {
				return err
			}
			err = a.showCodes(kept.Recovery, map[string]any{"recovery": kept.Recovery})
			return errors.Join(err, a.saveNewSignIn(kept.SignedIn, l.name))
		}),
	}
	a.loginFlags(cmd, &l)
	cmd.Flags().StringVar(&first, "first", "", a.t("kode pertama dari aplikasi, untuk rahasia yang terakhir ditampilkan", "first code of the app, for the secret shown last"))
	cmd.Flags().BoolVar(&stepUp, "step-up", false, a.t("masuk dengan token yang boleh mengonfirmasi (kepala balai)", "sign in with a token that may confirm (kepala balai)"))
	return cmd
}
