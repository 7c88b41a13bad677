// post default|own URL BODY KEY. A transport of one's own ignores proxy variables.
package main

import (
	"log"
	"net/http"
	"os"
	"strings"
)

func main() {
	client := http.DefaultClient
	if os.Args[1] == "own" {
		client = &http.Client{Transport: &http.Transport{}}
	}
	request, _ := http.NewRequest("POST", os.Args[2], strings.NewReader(os.Args[3]))
	request.Header.Set("Idempotency-Key", os.Args[4])
	response, err := client.Do(request)
	if err != nil || response.StatusCode != 200 {
		log.Fatal(response, err)
	}
}
