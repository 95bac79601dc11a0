package frontdeskui

import (
	"strconv"
	"strings"
	"time"

	"serasi/node/office/frontdesk"
	"serasi/node/web"
	"serasi/node/web/office/frontdeskui/voice"
	"serasi/node/web/ui"
)

// screenWait is how long the screen's request waits for a call. It also moves the screen's clock on.
const screenWait = 20 * time.Second

func (v *pageRequest) screenPage() error {
	list, _, err := v.FrontDesk.Announcements()
	if err != nil {
		return err
	}
	calls := make([]ui.Call, len(list))
	for i, a := range list {
		calls[i] = ui.Call{Number: a.Number, Place: a.Place, Serial: serialOf(a), Sounds: strings.Join(a.Sounds(), " ")}
	}
	return v.ShowWall(ui.Wall(calls, v.HourAndMinute(v.Now())))
}

func serialOf(a frontdesk.Announcement) string { return strconv.FormatUint(a.Serial, 10) }

// nextScreen answers as soon as the latest call is another one than the screen shows.
func (v *pageRequest) nextScreen() error {
	list, next, err := v.FrontDesk.Announcements()
	if err != nil {
		return err
	}
	latest := "0"
	if len(list) > 0 {
		latest = serialOf(list[0])
	}
	if latest == v.Query("sesudah") {
		select {
		case <-next:
		case <-time.After(screenWait):
		case <-v.Stopping():
		case <-v.Ctx.Done():
		}
	}
	return v.SendBytes("text/event-stream", []byte("data: renew\n\n")) // the metrics do not take a stream for a slow page
}

func (v *pageRequest) screenSound() error {
	sound, err := voice.Sounds.ReadFile(v.Part("kata") + ".mp3")
	if err != nil {
		return web.ErrNoPage
	}
	v.Response.Header().Set("Cache-Control", "public, max-age=86400")
	return v.SendBytes("audio/mpeg", sound)
}

// becomeScreen signs out first: whoever walks up to the display must find no session on it.
func (v *pageRequest) becomeScreen() error {
	if err := v.SignOut(); err != nil {
		return err
	}
	return v.Redirect("/layar")
}

func (v *pageRequest) screenAddress() string {
	if v.Secure {
		return "https://" + v.Request.Host + "/layar"
	}
	return "http://" + v.Request.Host + "/layar"
}
