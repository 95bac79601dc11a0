package accountcmd

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/web/i18n"
)

func (a Commands) userChange() *cobra.Command {
	var roles []string
	var unit string
	var patch client.UserPatch
	cmd := &cobra.Command{
		Use: "change LOGIN", Args: cobra.ExactArgs(1),
		Short: a.T("Ganti peran atau unit sebuah akun", "Change the roles or the unit of an account"),
		Long: a.T("Peran yang disebut menggantikan semua peran akun itu. Sebagian perubahan menunggu orang kedua: lihat serasi second.",
			"The roles that you name replace all roles of the account. Some changes wait for a second person: see serasi second."),
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			if cmd.Flags().Changed("unit") {
				patch.Unit = &unit
			}
			if len(roles) == 0 && patch.Unit == nil {
				return exit.Usagef("--role", "%s", a.T("beri --role, --unit, atau keduanya", "give --role, --unit or both"))
			}
			if len(roles) == 0 {
				return nil
			}
			stored, err := storedRoles(roles)
			patch.Roles = &stored
			return err
		},
		RunE: cli.OnRecord(a.App, a.account, func(ctx context.Context, c *client.Client, u client.User) error {
			return a.changeUser(ctx, c, u, patch)
		}),
	}
	cmd.Flags().StringArrayVar(&roles, "role", nil, a.roleUsage())
	cmd.Flags().StringVar(&unit, "unit", "", a.T("unit kerja; kosong: tanpa unit", "work unit; empty: none"))
	return cmd
}

func (a Commands) roleUsage() string {
	return a.T("peran; boleh diulang: ", "role, or its name on the English pages; may be repeated: ") + domain.JoinCodes(staffing.Roles)
}

// storedRoles translates roles that were typed as the English pages show them, such as "social worker".
// Any other word stays, for the node to judge.
func storedRoles(typed []string) ([]string, error) {
	books, err := i18n.Open(time.Local)
	if err != nil {
		return nil, err
	}
	stored := slices.Clone(typed)
	for i, word := range typed {
		for _, role := range staffing.Roles {
			if strings.EqualFold(word, books[domain.English].Code("role", string(role))) {
				stored[i] = string(role)
			}
		}
	}
	return stored, nil
}
