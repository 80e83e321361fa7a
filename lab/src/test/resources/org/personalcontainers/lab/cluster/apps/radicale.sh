refuse() {
  request 401 /admin/ -X PROPFIND
  request 401 /admin/ -X PROPFIND -u admin:wrong
  request 401 /guest/calendar/ -X MKCALENDAR -u guest:guest
}

create() {
  printf '%s\r\n' BEGIN:VCALENDAR VERSION:2.0 PRODID:lab BEGIN:VEVENT "UID:$1" DTSTAMP:20260101T120000Z \
    DTSTART:20260101T120000Z "SUMMARY:$1" END:VEVENT END:VCALENDAR > event.ics
  admin 201 "/admin/$1/" -X MKCALENDAR
  admin 201 "/admin/$1/event.ics" -X PUT -H 'Content-Type: text/calendar' --data-binary @event.ics
}

verify() {
  admin 200 "/admin/$1/event.ics"
  contains "SUMMARY:$1"
}
