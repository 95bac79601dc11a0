package browser_test

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"serasi/node/tests/nodetest/wait"
)

// A webDriver steers WebKit or Firefox by the commands of the WebDriver standard. It has one window and one set of cookies.
type webDriver struct {
	send func(c driverCommand, params map[string]any) (json.RawMessage, error)
}

// A driverCommand has a path in the standard's HTTP form, and a name in Firefox's own (Marionette).
type driverCommand struct{ method, path, name string }

var (
	navigateTo     = driverCommand{http.MethodPost, "/url", "Navigate"}
	executeScript  = driverCommand{http.MethodPost, "/execute/sync", "ExecuteScript"}
	performActions = driverCommand{http.MethodPost, "/actions", "PerformActions"}
	setWindowRect  = driverCommand{http.MethodPost, "/window/rect", "SetWindowRect"}
	deleteCookies  = driverCommand{http.MethodDelete, "/cookie", "DeleteAllCookies"}
	sendKeys       = driverCommand{http.MethodPost, "/element/{id}/value", "ElementSendKeys"}
)

// otherEngines start a browser that ends with the test, or skip the test.
var otherEngines = map[string]func(*testing.T) *webDriver{"WebKit": startWebKit, "Firefox": startFirefox}

func (d *webDriver) do(c driverCommand, params map[string]any) error {
	_, err := d.send(c, params)
	return err
}

// evaluate returns the value of an expression, as JSON.
func (d *webDriver) evaluate(expr string) (json.RawMessage, error) {
	return d.send(executeScript, map[string]any{"script": "return " + expr, "args": []any{}})
}

func (d *webDriver) click(x, y float64) error {
	return d.do(performActions, map[string]any{"actions": []any{map[string]any{"type": "pointer", "id": "mouse", "actions": []any{
		map[string]any{"type": "pointerMove", "x": int(x), "y": int(y), "duration": 0},
		map[string]any{"type": "pointerDown", "button": 0}, map[string]any{"type": "pointerUp", "button": 0},
	}}}})
}

// chooseFile gives a file to an input of that type.
func (d *webDriver) chooseFile(element, path string) error {
	raw, err := d.evaluate(element)
	if err != nil {
		return err
	}
	var reference map[string]string
	if err := json.Unmarshal(raw, &reference); err != nil {
		return err
	}
	return d.do(sendKeys, map[string]any{"id": reference["element-6066-11e4-a52e-4f735466cecf"], "text": path})
}

func needProgram(t *testing.T, name, debianPackage string) string {
	t.Helper()
	path, err := exec.LookPath(name)
	if err != nil {
		t.Skipf("not tried, for want of %s (Debian: apt-get install %s): the pages in another browser", name, debianPackage)
	}
	if clockShift != "" {
		t.Skip("only Chromium can be given another date")
	}
	return path
}

// startGroup runs a program with a home of its own, and kills it with its children when the test ends.
func startGroup(t *testing.T, cmd *exec.Cmd, env ...string) {
	t.Helper()
	cmd.Env = append(append(os.Environ(), "HOME="+phoneProfile(t), "TZ=Asia/Jakarta"), env...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
		_ = cmd.Wait() // it was killed
	})
}

// startDisplay returns the name of an X display without a screen. WebKitGTK has no headless mode.
func startDisplay(t *testing.T) string {
	server := exec.Command(needProgram(t, "Xvfb", "xvfb"), "-displayfd", "1", "-screen", "0", "1400x1000x24", "-nolisten", "tcp")
	out, err := server.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	startGroup(t, server)
	number, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatalf("Xvfb names no display: %v", err)
	}
	return ":" + strings.TrimSpace(number)
}

func startWebKit(t *testing.T) *webDriver {
	program := needProgram(t, "WebKitWebDriver", "webkit2gtk-driver")
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	address := free.Addr().(*net.TCPAddr)
	_ = free.Close() // only its number was wanted
	startGroup(t, exec.Command(program, fmt.Sprint("--port=", address.Port)), "DISPLAY="+startDisplay(t), "LANGUAGE=id", "NO_AT_BRIDGE=1",
		"WEBKIT_DISABLE_COMPOSITING_MODE=1", "WEBKIT_DISABLE_DMABUF_RENDERER=1", "GIO_USE_PROXY_RESOLVER=dummy")
	base := "http://" + address.String()
	wait.For(t, "the driver of WebKit", func() bool {
		_, err := callDriver(http.MethodGet, base+"/status", nil)
		return err == nil
	})
	var session struct{ SessionID string }
	raw, err := callDriver(http.MethodPost, base+"/session", map[string]any{"capabilities": map[string]any{}})
	if err := errors.Join(err, json.Unmarshal(raw, &session)); err != nil {
		t.Fatalf("WebKit does not start: %v", err)
	}
	return &webDriver{send: func(c driverCommand, params map[string]any) (json.RawMessage, error) {
		return callDriver(c.method, base+"/session/"+session.SessionID+strings.Replace(c.path, "{id}", fmt.Sprint(params["id"]), 1), params)
	}}
}

var driverClient = &http.Client{Timeout: patience, Transport: &http.Transport{}}

func callDriver(method, address string, params map[string]any) (json.RawMessage, error) {
	req, err := http.NewRequest(method, address, strings.NewReader(quote(params))) //nolint:noctx // the client has a time limit
	if err != nil {
		return nil, err
	}
	resp, err := driverClient.Do(req)
	if err != nil {
		return nil, err
	}
	defer func() { _ = resp.Body.Close() }()
	var answer struct{ Value json.RawMessage }
	if err := json.NewDecoder(resp.Body).Decode(&answer); err != nil {
		return nil, err
	}
	if resp.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s", answer.Value)
	}
	return answer.Value, nil
}

// firefoxSettings keep it from reaching anything but the nodes, and have it choose a port for Marionette.
const firefoxSettings = `user_pref("marionette.port", 0);
user_pref("network.dns.disabled", true);
user_pref("network.proxy.type", 0);
user_pref("intl.accept_languages", "id,en");
user_pref("dom.ipc.processPrelaunch.enabled", false);
user_pref("fission.autostart", false);
`

// startFirefox speaks Marionette, because Debian has no driver for Firefox that speaks HTTP.
func startFirefox(t *testing.T) *webDriver {
	program, profile := needProgram(t, "firefox-esr", "firefox-esr"), phoneProfile(t)
	if err := os.WriteFile(filepath.Join(profile, "user.js"), []byte(firefoxSettings), 0o600); err != nil {
		t.Fatal(err)
	}
	startGroup(t, exec.Command(program, "--headless", "--marionette", "--no-remote", "--profile", profile))
	var conn net.Conn
	wait.For(t, "Firefox", func() bool {
		port, err := os.ReadFile(filepath.Join(profile, "MarionetteActivePort"))
		if err == nil {
			conn, err = net.Dial("tcp", "127.0.0.1:"+string(bytes.TrimSpace(port)))
		}
		return err == nil
	})
	t.Cleanup(func() { _ = conn.Close() })
	m := &marionette{conn, bufio.NewReader(conn)}
	if _, err := m.read(); err != nil {
		t.Fatalf("Firefox does not greet: %v", err)
	}
	if _, err := m.send(driverCommand{name: "NewSession"}, nil); err != nil {
		t.Fatalf("Firefox begins no session: %v", err)
	}
	return &webDriver{send: m.send}
}

// marionette exchanges messages of the form LENGTH:JSON.
type marionette struct {
	out io.Writer
	in  *bufio.Reader
}

func (m *marionette) read() ([]byte, error) {
	head, err := m.in.ReadString(':')
	if err != nil {
		return nil, err
	}
	length, err := strconv.Atoi(strings.TrimSuffix(head, ":"))
	if err != nil {
		return nil, err
	}
	message := make([]byte, length)
	_, err = io.ReadFull(m.in, message)
	return message, err
}

func (m *marionette) send(c driverCommand, params map[string]any) (json.RawMessage, error) {
	if params == nil {
		params = map[string]any{}
	}
	request := quote([]any{0, 1, "WebDriver:" + c.name, params})
	if _, err := fmt.Fprintf(m.out, "%d:%s", len(request), request); err != nil {
		return nil, err
	}
	message, err := m.read()
	if err != nil {
		return nil, err
	}
	var refusal *struct{ Message string }
	var result struct{ Value json.RawMessage }
	if err := json.Unmarshal(message, &[]any{new(int), new(int), &refusal, &result}); err != nil {
		return nil, err
	}
	if refusal != nil {
		return nil, errors.New(refusal.Message)
	}
	return result.Value, nil
}
