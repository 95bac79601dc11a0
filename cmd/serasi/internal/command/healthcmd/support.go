package healthcmd

import (
	"archive/zip"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/client"
	"serasi/node/server/datadir"
	"serasi/node/server/monitor"
	"serasi/node/server/settings"
)

func (a Commands) SupportCommand() *cobra.Command {
	var out string
	cmd := &cobra.Command{
		Use: "support", Args: cobra.NoArgs,
		Short: a.T("Kumpulkan status server ke satu berkas zip yang aman dikirim: tanpa data orang, tanpa rahasia",
			"Collect the state of the node in one zip that is safe to send: no personal data, no secrets"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			out = cmp.Or(out, "serasi-support-"+time.Now().UTC().Format("20060102-150405")+".zip")
			if _, err := os.Lstat(out); err == nil {
				return exit.Usagef("--out", "%s: %s", out, a.T("sudah ada; tidak ditimpa", "exists already; it is not overwritten"))
			}
			parts, err := a.supportParts(cmd)
			if err != nil {
				return err
			}
			if err := writeZip(out, parts); err != nil {
				return err
			}
			var names []string
			for _, p := range parts {
				names = append(names, p.name)
			}
			return a.Facts(map[string]any{"file": out, "parts": names}, a.T("Berkas", "File"), out, a.T("Isi", "Holds"), strings.Join(names, ", "))
		},
	}
	cmd.Flags().StringVar(&out, "out", "", a.T("berkas zip (bawaan: serasi-support-WAKTU.zip)", "zip file (default: serasi-support-TIME.zip)"))
	nodeconfig.AddFlags(a.App, cmd.Flags())
	return cmd
}

// bundleFile is one file of a bundle.
type bundleFile struct {
	name string
	body []byte
}

// supportParts asks the node for its diagnostics. If the node does not answer, it examines
// the data folder instead.
func (a Commands) supportParts(cmd *cobra.Command) ([]bundleFile, error) {
	parts := []bundleFile{{"version.txt", []byte(buildinfo.Version + "\n")}}
	if own, err := a.settingsPart(cmd); err == nil {
		parts = append(parts, own)
	}
	c, err := a.StatusClient()
	if err == nil {
		var more []bundleFile
		if more, err = nodeAnswers(cmd.Context(), c); err == nil {
			return append(parts, more...), nil
		}
	}
	f := exit.AsUnreachable(err)
	if f == nil {
		return nil, err
	}
	a.Tell("%s", f.Error())
	found, err := json.MarshalIndent(monitor.Diagnose(datadir.Config{Dir: a.Dir, Version: buildinfo.Version}, ""), "", "  ")
	return append(parts, bundleFile{"health.json", found}), err
}

// nodeAnswers returns the answers that belong in a bundle, as the node wrote them.
func nodeAnswers(ctx context.Context, c *client.Client) (parts []bundleFile, err error) {
	for _, p := range []struct{ name, path string }{
		{"health.json", client.Prefix + "/health"},
		{"status.json", client.Prefix + "/node/status"},
		{"members.json", client.Prefix + "/members"},
		{"log.json", client.Prefix + "/node/log"},
		{"metrics.txt", "/metrics"},
	} {
		content, err := c.Stream(ctx, client.Request{Path: p.path})
		if err != nil {
			return nil, err
		}
		body, err := io.ReadAll(io.LimitReader(content, 8<<20))
		if err = errors.Join(err, content.Close()); err != nil {
			return nil, fmt.Errorf("%s: %w", p.path, err)
		}
		if p.name == "health.json" {
			if body, err = without(body, "silent"); err != nil { // whom to telephone
				return nil, fmt.Errorf("%s: %w", p.path, err)
			}
		}
		parts = append(parts, bundleFile{p.name, body})
	}
	return parts, nil
}

// without takes one field out of a JSON object.
func without(object []byte, field string) ([]byte, error) {
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(object, &fields); err != nil {
		return nil, err
	}
	delete(fields, field)
	return json.MarshalIndent(fields, "", "  ")
}

// settingsPart is how the node is set, without where its secrets lie.
func (a Commands) settingsPart(cmd *cobra.Command) (bundleFile, error) {
	c, err := nodeconfig.Load(a.App, cmd)
	if err != nil {
		return bundleFile{}, err
	}
	shown := map[string]string{}
	for _, k := range settings.Keys() {
		v := c.Value(k.Name)
		if k.Name == "key" || strings.Contains(k.Name, "passphrase") {
			v, _, _ = strings.Cut(v, ":") // how it is kept, not where
		}
		if k.Private && v != "" {
			v = "(set)"
		}
		shown[k.Name] = v
	}
	body, err := json.MarshalIndent(shown, "", "  ")
	return bundleFile{"settings.json", body}, err
}

// writeZip writes parts to a file that is whole or not there.
func writeZip(name string, parts []bundleFile) (err error) {
	f, err := os.OpenFile(name, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return exit.Usagef("--out", "%s", exit.Reason(err))
	}
	z := zip.NewWriter(f)
	for _, p := range parts {
		w, werr := z.CreateHeader(&zip.FileHeader{Name: p.name, Method: zip.Store}) // whoever sends it can look through it first
		if werr == nil {
			_, werr = w.Write(p.body)
		}
		err = errors.Join(err, werr)
	}
	if err = errors.Join(err, z.Close(), f.Close()); err != nil {
		return errors.Join(err, os.Remove(name))
	}
	return nil
}
