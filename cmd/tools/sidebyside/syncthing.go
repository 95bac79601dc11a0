//go:build linux

package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"serasi/node/server/bench/faultproxy"
)

// syncthingConfig turns off all that would reach beyond loopback: discovery, relays, port mapping, reports and upgrades.
// The folder is scanned only on request, so that the clock can start before that.
const syncthingConfig = `<configuration version="51">
<folder id="scans" path=%[1]q type="sendreceive" rescanIntervalS="0" fsWatcherEnabled="false">
	<device id=%[2]q></device><device id=%[3]q></device>
</folder>
<device id=%[2]q></device>
<device id=%[3]q><address>tcp://%[4]s</address></device>
<gui enabled="true" tls="false"><address>%[5]s</address><apikey>%[6]s</apikey></gui>
<options>
	<listenAddress>tcp://%[7]s</listenAddress>
	<globalAnnounceEnabled>false</globalAnnounceEnabled>
	<localAnnounceEnabled>false</localAnnounceEnabled>
	<relaysEnabled>false</relaysEnabled>
	<natEnabled>false</natEnabled>
	<stunKeepaliveStartS>0</stunKeepaliveStartS>
	<urAccepted>-1</urAccepted>
	<crashReportingEnabled>false</crashReportingEnabled>
	<autoUpgradeIntervalH>0</autoUpgradeIntervalH>
	<reconnectionIntervalS>5</reconnectionIntervalS>
	<setLowPriority>false</setLowPriority>
</options>
</configuration>`

// A syncthing is one instance.
type syncthing struct {
	home, folder string
	id, key      string
	listen, api  string
	reachedAt    string // where the other instance dials it
}

// copyWithSyncthing times how long one instance takes to find new files and bring them to another. line is nil for loopback.
func (s *session) copyWithSyncthing(ctx context.Context, program string, files int, line *faultproxy.Quality) (time.Duration, error) {
	dir, err := os.MkdirTemp(s.dir, "syncthing-")
	if err != nil {
		return 0, err
	}
	defer os.RemoveAll(dir) //nolint:errcheck // the session removes what is left
	var pair [2]*syncthing
	for i := range pair {
		if pair[i], err = newSyncthing(ctx, program, filepath.Join(dir, fmt.Sprint(i))); err != nil {
			return 0, err
		}
	}
	if line != nil {
		disconnect, err := connectSlowly(pair, *line)
		if err != nil {
			return 0, err
		}
		defer disconnect()
	}
	running := newServers(ctx)
	defer running.stop()
	for i, one := range pair {
		if err := one.start(running, program, pair[1-i]); err != nil {
			return 0, err
		}
	}
	from, to := pair[0], pair[1]
	if err := running.await(func(ctx context.Context) error { return from.sharesWith(ctx, to) }); err != nil {
		return 0, err
	}
	if err := writeScans(from.folder, files); err != nil {
		return 0, err
	}
	began := time.Now()
	if err := from.call(running.ctx, http.MethodPost, "db/scan?folder=scans", nil); err != nil {
		return 0, err
	}
	err = to.awaitFiles(running.ctx, files)
	return time.Since(began), err
}

func newSyncthing(ctx context.Context, program, home string) (*syncthing, error) {
	addresses, err := freeAddresses(2)
	if err != nil {
		return nil, err
	}
	st := &syncthing{home: home, folder: filepath.Join(home, "scans"), key: rand.Text(), listen: addresses[0], api: addresses[1]}
	st.reachedAt = st.listen
	if err := os.MkdirAll(st.folder, 0o700); err != nil {
		return nil, err
	}
	if _, err := output(command(ctx, st.env(), program, "generate", "--no-port-probing")); err != nil {
		return nil, err
	}
	id, err := output(command(ctx, st.env(), program, "device-id"))
	st.id = strings.TrimSpace(id)
	return st, err
}

func (st *syncthing) env() []string { return []string{"HOME=" + st.home, "STHOMEDIR=" + st.home} }

// connectSlowly puts the line that serasi bench uses between two instances.
func connectSlowly(pair [2]*syncthing, line faultproxy.Quality) (disconnect func(), _ error) {
	there, err := faultproxy.New()
	if err != nil {
		return nil, err
	}
	back, err := faultproxy.New()
	if err != nil {
		there.Close()
		return nil, err
	}
	faultproxy.Slow(line, there, back)
	there.Lead(pair[1].listen)
	back.Lead(pair[0].listen)
	pair[0].reachedAt, pair[1].reachedAt = back.Addr(), there.Addr()
	return func() {
		there.Close()
		back.Close()
	}, nil
}

func (st *syncthing) start(running *servers, program string, other *syncthing) error {
	config := fmt.Appendf(nil, syncthingConfig, st.folder, st.id, other.id, other.reachedAt, st.api, st.key, st.listen)
	if err := os.WriteFile(filepath.Join(st.home, "config.xml"), config, 0o600); err != nil {
		return err
	}
	return running.start(command(running.ctx, st.env(), program, "serve", "--no-browser", "--no-restart", "--no-upgrade"))
}

func (st *syncthing) call(ctx context.Context, method, path string, into any) error {
	request, err := http.NewRequestWithContext(ctx, method, "http://"+st.api+"/rest/"+path, nil)
	if err != nil {
		return err
	}
	request.Header.Set("X-API-Key", st.key)
	answer, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer answer.Body.Close() //nolint:errcheck // it was only read
	if answer.StatusCode != http.StatusOK {
		return fmt.Errorf("syncthing answers %s with %s", path, answer.Status)
	}
	if into == nil {
		return nil
	}
	return json.NewDecoder(answer.Body).Decode(into)
}

// sharesWith fails until both instances are connected and agree on the folder.
func (st *syncthing) sharesWith(ctx context.Context, other *syncthing) error {
	var completion struct{ RemoteState string }
	if err := st.call(ctx, http.MethodGet, "db/completion?folder=scans&device="+other.id, &completion); err != nil {
		return err
	}
	if completion.RemoteState != "valid" {
		return errors.New("the instances of syncthing are not connected")
	}
	return nil
}

// awaitFiles looks into the folder, because asking the instance would slow it.
func (st *syncthing) awaitFiles(ctx context.Context, files int) error {
	for tick := time.Tick(100 * time.Millisecond); ; {
		whole, err := filepath.Glob(filepath.Join(st.folder, "scan-*.png"))
		if err != nil {
			return err
		}
		if len(whole) == files {
			return nil
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-tick:
		}
	}
}

// writeScans writes files that cannot be compressed, as those of serasi bench transfer.
func writeScans(folder string, files int) error {
	content := make([]byte, scanKB*1000)
	for i := range files {
		_, _ = rand.Read(content) // never fails
		if err := os.WriteFile(filepath.Join(folder, fmt.Sprintf("scan-%d.png", i)), content, 0o600); err != nil {
			return err
		}
	}
	return nil
}
