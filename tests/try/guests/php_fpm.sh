#!/bin/sh
# Serves the script $1 at $PORT with nginx and PHP-FPM, whose files go into the working folder.
PATH=$PATH:/usr/sbin
rm -f fpm.socket
cat >fpm.conf <<END
error_log = /dev/stderr
[shop]
listen = $PWD/fpm.socket
pm = static
pm.max_children = 2
clear_env = no
request_terminate_timeout = ${FPM_TIMEOUT:-0}
END
cat >nginx.conf <<END
user $(id -un); daemon off; pid nginx.pid; events {}
http {
  access_log off; client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
  server {
    listen 127.0.0.1:$PORT;
    location / {
      fastcgi_param SCRIPT_FILENAME $1; fastcgi_param REQUEST_METHOD \$request_method;
      fastcgi_param CONTENT_LENGTH \$content_length; fastcgi_pass unix:$PWD/fpm.socket;
      fastcgi_read_timeout ${NGINX_TIMEOUT:-60};
    }
  }
}
END
"php-fpm$(php -r 'echo PHP_MAJOR_VERSION, ".", PHP_MINOR_VERSION;')" -F -R -c "$(php -r 'echo php_ini_loaded_file();')" -y fpm.conf &
while [ ! -e fpm.socket ]; do sleep 0.1; done
exec nginx -e stderr -p "$PWD" -c nginx.conf
